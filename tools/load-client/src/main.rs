//! The `client` program; see the library.

fn main() -> std::process::ExitCode {
    load_client::main()
}
