//! The drawings for the lower half of a cover. They lie in the box from (12, 206) to (228, 312).

/// A drawing, as the `d` attributes of SVG paths.
pub(super) struct Pattern {
    /// Paths that are stroked.
    pub(super) lines: &'static str,
    /// Paths that are filled.
    pub(super) areas: &'static str,
}

pub(super) const WAVES: Pattern = Pattern {
    lines: "M20 222q12.5-13 25 0t25 0 25 0 25 0 25 0 25 0 25 0 25 0M20 242q12.5-13 25 0t25 0 25 0 25 0 25 0 25 0 25 0 25 0M20 262q12.5-13 25 0t25 0 25 0 25 0 25 0 25 0 25 0 25 0M20 282q12.5-13 25 0t25 0 25 0 25 0 25 0 25 0 25 0 25 0M20 302q12.5-13 25 0t25 0 25 0 25 0 25 0 25 0 25 0 25 0",
    areas: "",
};

/// A sun behind hills.
pub(super) const SUNRISE: Pattern = Pattern {
    lines: "M120 210v-2M92 216l-2-3M148 216l2-3M72 234l-4-2M168 234l4-2",
    areas: "M86 266a34 34 0 0 1 68 0zM20 310q40-52 84-26 36-34 66-12 30-16 50 6v32z",
};

/// Rings on water.
pub(super) const RINGS: Pattern = Pattern {
    lines: "M120 254h.01M104 254a16 6 0 1 0 32 0a16 6 0 1 0-32 0M84 254a36 15 0 1 0 72 0a36 15 0 1 0-72 0M62 254a58 25 0 1 0 116 0a58 25 0 1 0-116 0M40 254a80 35 0 1 0 160 0a80 35 0 1 0-160 0M20 254a100 46 0 1 0 200 0a100 46 0 1 0-200 0",
    areas: "M112 254a8 3 0 1 0 16 0a8 3 0 1 0-16 0",
};

/// A lattice with knots.
pub(super) const LATTICE: Pattern = Pattern {
    lines: "M20 212l98 98M54 212l98 98M88 212l98 98M122 212l98 98M156 212l64 64M190 212l30 30M20 246l64 64M20 280l30 30M220 212l-98 98M186 212l-98 98M152 212l-98 98M118 212l-98 98M84 212l-64 64M50 212l-30 30M220 246l-64 64M220 280l-30 30",
    areas: "M120 255l6 6-6 6-6-6zM69 238l5 5-5 5-5-5zM171 238l5 5-5 5-5-5zM69 272l5 5-5 5-5-5zM171 272l5 5-5 5-5-5z",
};

pub(super) const REEDS: Pattern = Pattern {
    lines: "M40 310V252M60 310V230M80 310V262M100 310V238M120 310V216M140 310V244M160 310V228M180 310V258M200 310V240M20 310H220",
    areas: "M40 252q-9-14 0-24 9 10 0 24zM60 230q-9-12 0-20 9 8 0 20zM80 262q-9-14 0-24 9 10 0 24zM100 238q-9-14 0-24 9 10 0 24zM140 244q-9-14 0-24 9 10 0 24zM160 228q-9-12 0-18 9 6 0 18zM180 258q-9-14 0-24 9 10 0 24zM200 240q-9-14 0-24 9 10 0 24zM120 224q-8-10 0-16 8 6 0 16z",
};

/// Book spines on a shelf.
pub(super) const SPINES: Pattern = Pattern {
    lines: "M20 310H220M46 232v60M50 232v60M139 240v50M197 236v54",
    areas: "M24 222h14v86H24zM60 236h12v72H60zM76 216h18v92H76zM98 228h10v80H98zM112 244l13-4 18 66-13 4zM150 218h14v90H150zM168 240h18v68H168zM206 226h12v82h-12z",
};

/// Bats and the moon.
pub(super) const BATS: Pattern = Pattern {
    lines: "M20 308H220",
    areas: "M150 214a42 42 0 1 0 36 66 40 40 0 0 1-36-66zM36 232q9-9 16-2l3-5 3 5q7-7 16 2-10-2-12 6-4-3-7 2-3-5-7-2-2-8-12-6zM56 272q9-9 16-2l3-5 3 5q7-7 16 2-10-2-12 6-4-3-7 2-3-5-7-2-2-8-12-6zM170 240q9-9 16-2l3-5 3 5q7-7 16 2-10-2-12 6-4-3-7 2-3-5-7-2-2-8-12-6z",
};

/// The railings of a churchyard.
pub(super) const RAILINGS: Pattern = Pattern {
    lines: "M36 310V256M60 310V242M84 310V230M108 310V222M132 310V222M156 310V230M180 310V242M204 310V256M20 310H220M20 296H220M20 282q100-64 200 0",
    areas: "M36 242l5 14-5 5-5-5zM60 228l5 14-5 5-5-5zM84 216l5 14-5 5-5-5zM108 208l5 14-5 5-5-5zM132 208l5 14-5 5-5-5zM156 216l5 14-5 5-5-5zM180 228l5 14-5 5-5-5zM204 242l5 14-5 5-5-5z",
};

/// A cobweb with its spider.
pub(super) const COBWEB: Pattern = Pattern {
    lines: "M120 212l-96 6M120 212l-78 54M120 212l-30 80M120 212l30 80M120 212l78 54M120 212l96 6M86 214Q96 220 93 231Q105 231 110 240Q120 234 130 240Q135 231 147 231Q144 220 154 214M60 216Q77 227 72 245Q93 245 101 262Q120 252 139 262Q147 245 168 245Q163 227 180 216M34 217Q58 234 50 261Q81 260 93 284Q120 270 147 284Q159 260 190 261Q182 234 206 217M120 270v28M111 296l18 12M129 296l-18 12M110 302h20",
    areas: "M115 302a5 5 0 1 0 10 0a5 5 0 1 0-10 0",
};

/// A magnifying glass over a trail.
pub(super) const MAGNIFIER: Pattern = Pattern {
    lines: "M78 248a34 34 0 1 0 68 0a34 34 0 1 0-68 0M82 248a30 30 0 1 0 60 0a30 30 0 1 0-60 0M92 244a21 21 0 0 1 18-17",
    areas: "M132 274l7-7 36 34-8 8zM27 298a7 3 0 1 0 14 0a7 3 0 1 0-14 0M45 282a7 3 0 1 0 14 0a7 3 0 1 0-14 0M169 240a7 3 0 1 0 14 0a7 3 0 1 0-14 0M195 230a7 3 0 1 0 14 0a7 3 0 1 0-14 0M105 254a11 5 0 1 0 22 0a11 5 0 1 0-22 0",
};

/// The roofs of a town.
pub(super) const ROOFS: Pattern = Pattern {
    lines: "M66 238q-8-8 0-14t0-12M178 226q-6-6 0-12",
    areas: "M20 310v-38l22-20 18 16v-24h12v32h10v-40l14-24 14 24v48h12v-22l20-18 20 18v-6h10v-24h10v24h16v18h22v36z",
};

/// A planet with a ring.
pub(super) const PLANET: Pattern = Pattern {
    lines: "M92 252c-70 26-44 46 34 24s92-50 18-40",
    areas: "M90 256a30 30 0 1 0 60 0a30 30 0 1 0-60 0M38 228a2 2 0 1 0 4 0a2 2 0 1 0-4 0M69 216a1 1 0 1 0 2 0a1 1 0 1 0-2 0M197 288a3 3 0 1 0 6 0a3 3 0 1 0-6 0M169 302a1 1 0 1 0 2 0a1 1 0 1 0-2 0",
};

pub(super) const STARS: Pattern = Pattern {
    lines: "M36 240L72 230L100 248L132 262L140 296L192 300L204 264L132 262",
    areas: "M36 232l2 6 6 2-6 2-2 6-2-6-6-2 6-2zM72 222l2 6 6 2-6 2-2 6-2-6-6-2 6-2zM100 240l2 6 6 2-6 2-2 6-2-6-6-2 6-2zM132 254l2 6 6 2-6 2-2 6-2-6-6-2 6-2zM140 288l2 6 6 2-6 2-2 6-2-6-6-2 6-2zM192 292l2 6 6 2-6 2-2 6-2-6-6-2 6-2zM204 256l2 6 6 2-6 2-2 6-2-6-6-2 6-2zM176 214l2 6 6 2-6 2-2 6-2-6-6-2 6-2zM56 282l2 6 6 2-6 2-2 6-2-6-6-2 6-2z",
};

pub(super) const BALLOONS: Pattern = Pattern {
    lines: "M72 262q10 30 48 46M120 252q-6 28 0 56M168 266q-12 28-48 42",
    areas: "M54 240a18 22 0 1 0 36 0a18 22 0 1 0-36 0M102 230a18 22 0 1 0 36 0a18 22 0 1 0-36 0M150 244a18 22 0 1 0 36 0a18 22 0 1 0-36 0",
};

/// The front of a temple.
pub(super) const TEMPLE: Pattern = Pattern {
    lines: "M44 244h152M44 302h152M34 308h172M50 238l70-26 70 26z",
    areas: "M56 248h12v50h-12zM85 248h12v50h-12zM114 248h12v50h-12zM143 248h12v50h-12zM172 248h12v50h-12z",
};

/// Euclid's first construction.
pub(super) const CIRCLES: Pattern = Pattern {
    lines: "M48 260a48 48 0 1 0 96 0a48 48 0 1 0-96 0M96 260a48 48 0 1 0 96 0a48 48 0 1 0-96 0M96 260h48l-24-42z",
    areas: "M93 260a3 3 0 1 0 6 0a3 3 0 1 0-6 0M141 260a3 3 0 1 0 6 0a3 3 0 1 0-6 0M117 218a3 3 0 1 0 6 0a3 3 0 1 0-6 0",
};
