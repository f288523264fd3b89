//! The `chaos` program; see the library.

fn main() -> std::process::ExitCode {
    chaos::main()
}
