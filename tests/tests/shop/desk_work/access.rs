//! Signing in, staff and API tokens.
