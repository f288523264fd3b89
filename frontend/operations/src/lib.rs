//! What a frontend does so that the shop can run unattended: it schedules backups, and raises alarms.
