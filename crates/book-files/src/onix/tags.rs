//! The ONIX elements that the import reads, with their reference names and short tags. A message uses one kind only.

macro_rules! tags {
    ($($reference:ident: $short:literal,)*) => {
        /// Returns the reference name of an element, or `None` if the import does not read it.
        pub(super) fn reference_name(tag: &str) -> Option<&'static str> {
            match tag {
                $(stringify!($reference) | $short => Some(stringify!($reference)),)*
                _ => None,
            }
        }

        /// The short tag of an element, for the test samples.
        #[cfg(test)]
        pub(super) fn short(reference: &str) -> Option<&'static str> {
            match reference {
                $(stringify!($reference) => Some($short),)*
                _ => None,
            }
        }
    };
}

// The short tag of an element with child elements is its name in lower case. The others have codes.
tags! {
    ONIXMessage: "ONIXmessage",
    Header: "header",
    DefaultCurrencyCode: "m186",
    Product: "product",
    RecordReference: "a001",
    NotificationType: "a002",
    ProductIdentifier: "productidentifier",
    ProductIDType: "b221",
    IDValue: "b244",
    DescriptiveDetail: "descriptivedetail",
    ProductComposition: "x314",
    ProductForm: "b012",
    TitleDetail: "titledetail",
    TitleType: "b202",
    TitleElement: "titleelement",
    TitleElementLevel: "x409",
    PartNumber: "x410",
    TitleText: "b203",
    TitlePrefix: "b030",
    TitleWithoutPrefix: "b031",
    Subtitle: "b029",
    TitleStatement: "x478",
    Contributor: "contributor",
    SequenceNumber: "b034",
    ContributorRole: "b035",
    PersonName: "b036",
    PersonNameInverted: "b037",
    NamesBeforeKey: "b039",
    PrefixToKey: "b247",
    KeyNames: "b040",
    NamesAfterKey: "b041",
    SuffixToKey: "b248",
    CorporateName: "b047",
    Language: "language",
    LanguageRole: "b253",
    LanguageCode: "b252",
    Subject: "subject",
    MainSubject: "x425",
    SubjectSchemeIdentifier: "b067",
    SubjectCode: "b069",
    SubjectHeadingText: "b070",
    CollateralDetail: "collateraldetail",
    TextContent: "textcontent",
    TextType: "x426",
    ContentAudience: "x427",
    Text: "d104",
    SupportingResource: "supportingresource",
    ResourceContentType: "x436",
    ResourceMode: "x437",
    ResourceVersion: "resourceversion",
    ResourceLink: "x435",
    PublishingDetail: "publishingdetail",
    Imprint: "imprint",
    ImprintName: "b079",
    Publisher: "publisher",
    PublishingRole: "b291",
    PublisherName: "b081",
    PublishingDate: "publishingdate",
    PublishingDateRole: "x448",
    DateFormat: "j260",
    Date: "b306",
    ProductSupply: "productsupply",
    Market: "market",
    Territory: "territory",
    CountriesIncluded: "x449",
    RegionsIncluded: "x450",
    CountriesExcluded: "x451",
    RegionsExcluded: "x452",
    MarketPublishingDetail: "marketpublishingdetail",
    MarketDate: "marketdate",
    MarketDateRole: "j408",
    SupplyDetail: "supplydetail",
    ProductAvailability: "j396",
    SupplyDate: "supplydate",
    SupplyDateRole: "x461",
    Stock: "stock",
    OnHand: "j350",
    UnpricedItemType: "j192",
    Price: "price",
    PriceType: "x462",
    PriceQualifier: "j261",
    PriceCondition: "pricecondition",
    PriceConditionType: "x463",
    MinimumOrderQuantity: "j263",
    PriceAmount: "j151",
    Tax: "tax",
    TaxRatePercent: "x472",
    TaxAmount: "x474",
    CurrencyCode: "j152",
    PriceDate: "pricedate",
    PriceDateRole: "x476",
}
