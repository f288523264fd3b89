//! Colours of covers: the same lightness for every hue, and text that is readable on all of them.
//!
//! Uses Oklch, in which equal lightness values look equally light. In HSL they do not. Source: Björn Ottosson, "A perceptual
//! color space for image processing", 2020.

use brand::Rgb;

/// The cloth of a cover.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cloth {
    /// Dark cloth, light letters.
    Dark,
    /// Nearly black cloth, light letters.
    Night,
    /// Light cloth, dark letters.
    Light,
}

/// The colours of a cover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Palette {
    /// The background.
    pub(super) cloth: Rgb,
    pub(super) ink: Rgb,
    /// The pattern and the frame.
    pub(super) ornament: Rgb,
}

/// Minimum contrast between text and cloth. It exceeds the 4.5 of WCAG, because real screens show less contrast.
const MIN_CONTRAST: f64 = 5.5;

impl Palette {
    /// Returns the colours for a hue in degrees.
    pub(super) fn from_hue(hue: u16, cloth: Cloth) -> Self {
        let (ink, mut lightness, chroma, step, ornament) = match cloth {
            Cloth::Dark => (from_oklch(0.96, 0.02, 85), 0.42, 0.085, -0.01, from_oklch(0.72, 0.1, hue)),
            Cloth::Night => (from_oklch(0.93, 0.02, 85), 0.25, 0.06, -0.01, from_oklch(0.62, 0.13, hue)),
            Cloth::Light => (from_oklch(0.27, 0.05, hue), 0.87, 0.045, 0.01, from_oklch(0.62, 0.11, hue)),
        };
        let mut ground = from_oklch(lightness, chroma, hue);
        while ground.contrast(ink) < MIN_CONTRAST && (0.05..0.95).contains(&lightness) {
            lightness += step;
            ground = from_oklch(lightness, chroma, hue);
        }
        Self { cloth: ground, ink, ornament }
    }
}

/// Converts an Oklch lightness (0 to 1), chroma and hue (degrees), clipped to the range of sRGB.
fn from_oklch(lightness: f32, chroma: f32, hue: u16) -> Rgb {
    let angle = f32::from(hue).to_radians();
    let (green_red, blue_yellow) = (chroma * angle.cos(), chroma * angle.sin());
    let long = (lightness + 0.396_337_78 * green_red + 0.215_803_76 * blue_yellow).powi(3);
    let medium = (lightness - 0.105_561_346 * green_red - 0.063_854_17 * blue_yellow).powi(3);
    let short = (lightness - 0.089_484_18 * green_red - 1.291_485_5 * blue_yellow).powi(3);
    Rgb([
        4.076_741_7 * long - 3.307_711_6 * medium + 0.230_969_94 * short,
        -1.268_438 * long + 2.609_757_4 * medium - 0.341_319_4 * short,
        -0.004_196_086 * long - 0.703_418_6 * medium + 1.707_614_7 * short,
    ]
    .map(encoded))
}

/// Encodes a linear component for sRGB.
fn encoded(linear: f32) -> u8 {
    let linear = linear.clamp(0.0, 1.0);
    let part = if linear <= 0.003_130_8 { 12.92 * linear } else { 1.055 * linear.powf(1.0 / 2.4) - 0.055 };
    // The clamp keeps it between 0 and 255.
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a number from 0 to 255")]
    let byte = (part * 255.0).round() as u8;
    byte
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_can_be_read_on_every_hue() {
        for cloth in [Cloth::Dark, Cloth::Night, Cloth::Light] {
            for hue in 0..360 {
                let palette = Palette::from_hue(hue, cloth);
                let contrast = palette.cloth.contrast(palette.ink);
                assert!(contrast >= 4.5, "{contrast} at {hue}° {cloth:?}");
            }
        }
    }

    #[test]
    fn known_colours_come_out_as_known() {
        assert_eq!(from_oklch(1.0, 0.0, 0).to_string(), "#ffffff");
        assert_eq!(from_oklch(0.0, 0.0, 0).to_string(), "#000000");
    }

    #[test]
    fn a_hue_keeps_its_colours() {
        let of = |cloth| {
            let Palette { cloth, ink, ornament } = Palette::from_hue(30, cloth);
            [cloth, ink, ornament].map(|colour| colour.to_string())
        };
        assert_eq!(of(Cloth::Dark), ["#743930", "#f8f1e3", "#dc8c7f"]);
        assert_eq!(of(Cloth::Light), ["#f1cac3", "#3b1c17", "#bf6b5e"]);
    }
}
