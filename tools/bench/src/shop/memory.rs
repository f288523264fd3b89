//! Reads the memory of a measured process.

/// Returns the resident memory in MiB from `/proc/PID/status`.
pub(super) fn resident(status: &str) -> Option<f64> {
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    let kibibytes: f64 = line.split_whitespace().next()?.parse().ok()?;
    Some(kibibytes / 1024.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn memory_is_read_from_the_line_that_is_resident() {
        assert_eq!(resident("Name:\tfrontend\nVmPeak:\t 999 kB\nVmRSS:\t   2048 kB\n"), Some(2.0));
        assert_eq!(resident("Name:\tzombie\n"), None);
    }
}
