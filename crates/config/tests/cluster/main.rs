//! Tests of `env.cfg` and of the secrets, through their files.

mod env_cfg;
mod secrets;
