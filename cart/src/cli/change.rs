//! The options that describe a new layout by its differences from the latest one.

use clap::Args;
use config::Member;
use placement::Weight;
use serve::command_line::Fatal;
use std::fs;
use std::path::PathBuf;
use std::str::FromStr;
use wire::cart::{Layout, LayoutDiff, LayoutRequest, Layouts, PlacedBy};

/// The differences from the latest layout.
#[derive(Args, Debug, Default)]
pub(super) struct Change {
    /// Add this replica to the layout. It must be listed in env.cfg.
    #[arg(long, value_name = "NAME")]
    add: Vec<String>,
    /// Remove this replica: its objects move to the others.
    #[arg(long, value_name = "NAME")]
    remove: Vec<String>,
    /// Remove a replica that is lost for good, without waiting for it. Data that existed only on its disk is lost.
    #[arg(long, value_name = "NAME")]
    lost: Vec<String>,
    /// The share of objects that a replica holds, relative to weight 1; 0 empties it.
    #[arg(long, value_name = "NAME=WEIGHT")]
    weight: Vec<ReplicaWeight>,
    /// How to choose the holders of a bucket.
    #[arg(long, value_enum)]
    by: Option<By>,
    /// Place buckets with this CRUSH map, using its weights. Its devices are the holders.
    #[arg(long, value_name = "FILE", requires = "rule", conflicts_with = "by")]
    map: Option<PathBuf>,
    /// The placement rule of the map.
    #[arg(long, requires = "map")]
    rule: Option<String>,
}

#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum By {
    /// Tokens on a ring.
    Ring,
    /// CRUSH, with a map that is computed from the holders.
    Crush,
}

#[derive(Clone, Debug)]
struct ReplicaWeight {
    name: String,
    weight: Weight,
}

impl FromStr for ReplicaWeight {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        let (name, weight) = text.split_once('=').ok_or("expected a name and a weight, such as cartA=1.5")?;
        Ok(Self {
            name: name.to_owned(),
            weight: weight.parse().map_err(|error: placement::BadWeight| error.to_string())?,
        })
    }
}

impl Change {
    pub(super) fn without_lost(lost: Vec<String>) -> Self {
        Self { lost, ..Self::default() }
    }

    /// Whether no option is set.
    pub(super) fn is_empty(&self) -> bool {
        self.add.is_empty()
            && self.remove.is_empty()
            && self.lost.is_empty()
            && self.weight.is_empty()
            && self.by.is_none()
            && self.map.is_none()
    }

    /// Applies the options to the latest layout.
    ///
    /// # Errors
    /// [`Fatal::Usage`] for an unknown or duplicate replica, or an unreadable map.
    pub(super) fn to_request<'s>(&'s self, layouts: &Layouts, members: &[&Member]) -> Result<LayoutRequest, Fatal> {
        let added = |name: &'s String| {
            let member = members.iter().find(|member| member.name.as_str() == name);
            let member =
                member.ok_or_else(|| Fatal::Usage(format!("--add: {name} is not a cart replica in env.cfg")))?;
            Ok((name.as_str(), member.host.to_string()))
        };
        let names = |names: &'s [String]| names.iter().map(String::as_str).collect();
        let add = self.add.iter().map(added).collect::<Result<_, Fatal>>()?;
        let difference = LayoutDiff { add, remove: names(&self.remove), lost: names(&self.lost) };
        let mut request = layouts.differing(&difference).map_err(|error| Fatal::Usage(format!("--{error}")))?;
        for ReplicaWeight { name, weight } in &self.weight {
            let holder = request.holders.get_mut(name);
            let holder = holder.ok_or_else(|| Fatal::Usage(format!("--weight: {name} is not in this layout")))?;
            holder.weight = weight.fixed();
        }
        request.by = self.placed_by(layouts.latest())?;
        Ok(request)
    }

    fn placed_by(&self, layout: &Layout) -> Result<PlacedBy, Fatal> {
        if let (Some(file), Some(rule)) = (&self.map, &self.rule) {
            let map = fs::read_to_string(file);
            let map = map.map_err(|error| Fatal::Usage(format!("--map: {}: {error}", file.display())))?;
            return Ok(PlacedBy::Map { map, rule: rule.clone() });
        }
        Ok(match self.by {
            Some(By::Ring) => PlacedBy::Ring,
            Some(By::Crush) => PlacedBy::Crush,
            None => layout.by.clone(),
        })
    }
}
