//! Leads an operator to the shop when a command is typed in another folder.

use crate::shell::quoted_path;
use crate::shop::Shop;
use serve::command_line::Fatal;
use std::path::Path;

/// Refuses to create a shop in the data directory of another one, as `cd data; bookend up` would.
pub(crate) fn reject_nested_shop(shop: &Shop) -> Result<(), Fatal> {
    // A shop that exists, or whose place was named, is there on purpose.
    let Some(folder) = std::env::current_dir().ok().filter(|folder| shop.paths.root() == folder.join("data")) else {
        return Ok(());
    };
    let Some(data) = folder.ancestors().find(|data| !shop.has_secrets() && has_shop(data)) else { return Ok(()) };
    let advice = match usual_folder(data) {
        Some(folder) => format!("Go to the shop's folder first: cd {}", quoted_path(folder)),
        None => format!("Go to the folder with the shop's env.cfg, and add --data {}", quoted_path(data)),
    };
    Err(Fatal::Usage(format!("you are inside a shop's data directory, so nothing was started. {advice}")))
}

/// Says where the shop may be, if a command that needs one finds neither its settings nor its data.
pub(crate) fn directions(shop: &Shop) -> Option<String> {
    if shop.env_cfg.try_exists().unwrap_or(true) || shop.has_secrets() || shop.run_dir.exists() {
        return None;
    }
    let mut lines = vec![format!("No shop was found: {} does not exist.", shop.env_cfg.display())];
    if let Some(above) = shop.env_cfg.ancestors().skip(2).find(|above| has_shop(&above.join("data"))) {
        lines.push(format!("Go to the shop's folder first: cd {}", quoted_path(above)));
    } else {
        lines.extend(launch::running_shops().iter().map(|(env_cfg, data)| describe_running_shop(env_cfg, data)));
        lines.push("Go to the folder where you ran `bookend up`, or run that command here to open a new shop.".into());
    }
    Some(lines.join("\n"))
}

fn describe_running_shop(env_cfg: &Path, data: &Path) -> String {
    match usual_folder(data).filter(|folder| folder.join("env.cfg") == env_cfg) {
        Some(folder) => format!("A shop is running in {}", quoted_path(folder)),
        None => format!("A shop is running with --env {} --data {}", quoted_path(env_cfg), quoted_path(data)),
    }
}

fn has_shop(data: &Path) -> bool {
    data.join("cluster.id").exists()
}

/// Returns the folder in which commands find this data directory without options.
fn usual_folder(data: &Path) -> Option<&Path> {
    data.parent().filter(|folder| data.ends_with("data") && folder.join("env.cfg").exists())
}
