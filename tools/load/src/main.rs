//! The `client` program; see the library.

fn main() -> std::process::ExitCode {
    client::main()
}
