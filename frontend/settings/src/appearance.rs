//! How the shop looks: its logo, its accent colour and the texts of its home page.
