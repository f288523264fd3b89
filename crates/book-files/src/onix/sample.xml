<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE ONIXMessage SYSTEM "http://www.editeur.org/onix/3.0/reference/ONIX_BookProduct_3.0_reference.dtd">
<!-- Written for these tests: nobody published any of it. -->
<ONIXMessage release="3.0" xmlns="http://ns.editeur.org/onix/3.0/reference">
  <Header>
    <Sender><SenderName>Samples &amp; Sons</SenderName></Sender>
    <SentDateTime>20250102T0304Z</SentDateTime>
  </Header>
  <Product>
    <RecordReference>org.example.1</RecordReference>
    <NotificationType>03</NotificationType>
    <ProductIdentifier><ProductIDType>01</ProductIDType><IDValue>A-17</IDValue></ProductIdentifier>
    <ProductIdentifier><ProductIDType>02</ProductIDType><IDValue>0306406152</IDValue></ProductIdentifier>
    <ProductIdentifier><ProductIDType>15</ProductIDType><IDValue>978-0-306-40615-7</IDValue></ProductIdentifier>
    <DescriptiveDetail>
      <ProductComposition>00</ProductComposition>
      <ProductForm>BB</ProductForm>
      <ProductPart><ProductForm>AC</ProductForm><ProductIdentifier><ProductIDType>15</ProductIDType><IDValue>9790000000000</IDValue></ProductIdentifier></ProductPart>
      <Collection><CollectionType>10</CollectionType><TitleDetail><TitleType>01</TitleType><TitleElement><TitleElementLevel>02</TitleElementLevel><TitleText>A Series</TitleText></TitleElement></TitleDetail></Collection>
      <TitleDetail>
        <TitleType>05</TitleType>
        <TitleElement><TitleElementLevel>01</TitleElementLevel><TitleText>LIGHTHOUSE NIGHT ABBR</TitleText></TitleElement>
      </TitleDetail>
      <TitleDetail>
        <TitleType>01</TitleType>
        <TitleElement><SequenceNumber>1</SequenceNumber><TitleElementLevel>02</TitleElementLevel><TitleText>A Series</TitleText></TitleElement>
        <TitleElement><SequenceNumber>2</SequenceNumber><TitleElementLevel>01</TitleElementLevel><TitlePrefix>The</TitlePrefix><TitleWithoutPrefix textcase="02">Keeper&#8217;s Night &amp; Other
          Storms</TitleWithoutPrefix><Subtitle>&lt;Stories&gt; from Łódź</Subtitle></TitleElement>
      </TitleDetail>
      <Contributor><SequenceNumber>2</SequenceNumber><ContributorRole>A01</ContributorRole><PersonNameInverted>Ó Dálaigh, Niamh</PersonNameInverted></Contributor>
      <Contributor><SequenceNumber>3</SequenceNumber><ContributorRole>B06</ContributorRole><PersonName>A Translator</PersonName></Contributor>
      <Contributor><SequenceNumber>1</SequenceNumber><ContributorRole>A01</ContributorRole><ContributorRole>A12</ContributorRole><NamesBeforeKey>Ludwig</NamesBeforeKey><PrefixToKey>van</PrefixToKey><KeyNames>Dyck; Jr</KeyNames></Contributor>
      <Contributor><ContributorRole>A01</ContributorRole><CorporateName>The 李 Society</CorporateName></Contributor>
      <Language><LanguageRole>02</LanguageRole><LanguageCode>gle</LanguageCode></Language>
      <Language><LanguageRole>01</LanguageRole><LanguageCode>eng</LanguageCode></Language>
      <Subject><SubjectSchemeIdentifier>20</SubjectSchemeIdentifier><SubjectHeadingText>storms; lamps</SubjectHeadingText></Subject>
      <Subject><MainSubject/><SubjectSchemeIdentifier>10</SubjectSchemeIdentifier><SubjectCode>FIC029000</SubjectCode><SubjectHeadingText>Fiction / Short Stories</SubjectHeadingText></Subject>
    </DescriptiveDetail>
    <CollateralDetail>
      <TextContent><TextType>02</TextType><ContentAudience>00</ContentAudience><Text>Short.</Text></TextContent>
      <TextContent><TextType>03</TextType><ContentAudience>00</ContentAudience><Text textformat="05"><p>One <strong>night</strong> &amp; a <em>lamp</em>.</p><p>Caf&eacute;,&#x20;5 &lt; 6.</p><ul><li>First</li><li>Second</li></ul></Text></TextContent>
      <SupportingResource><ResourceContentType>04</ResourceContentType><ContentAudience>00</ContentAudience><ResourceMode>03</ResourceMode><ResourceVersion><ResourceForm>02</ResourceForm><ResourceLink>https://pictures.example/author.jpg</ResourceLink></ResourceVersion></SupportingResource>
      <SupportingResource><ResourceContentType>01</ResourceContentType><ContentAudience>00</ContentAudience><ResourceMode>03</ResourceMode><ResourceVersion><ResourceForm>02</ResourceForm><ResourceLink>https://pictures.example/front.jpg?a=1&amp;b=2</ResourceLink></ResourceVersion></SupportingResource>
    </CollateralDetail>
    <PublishingDetail>
      <Imprint><ImprintName>An Imprint</ImprintName></Imprint>
      <Publisher><PublishingRole>02</PublishingRole><PublisherName>A Partner</PublisherName></Publisher>
      <Publisher><PublishingRole>01</PublishingRole><PublisherName>Lantern &amp; Quay</PublisherName></Publisher>
      <PublishingDate><PublishingDateRole>01</PublishingDateRole><Date dateformat="01">202405</Date></PublishingDate>
      <PublishingDate><PublishingDateRole>11</PublishingDateRole><Date dateformat="05">1998</Date></PublishingDate>
    </PublishingDetail>
    <RelatedMaterial><RelatedProduct><ProductRelationCode>06</ProductRelationCode><ProductIdentifier><ProductIDType>15</ProductIDType><IDValue>9780804429573</IDValue></ProductIdentifier></RelatedProduct></RelatedMaterial>
    <ProductSupply>
      <SupplyDetail>
        <Supplier><SupplierRole>01</SupplierRole><SupplierName>A Warehouse</SupplierName></Supplier>
        <ProductAvailability>21</ProductAvailability>
        <Stock><OnHand>7</OnHand><OnOrder>100</OnOrder></Stock>
        <Price><PriceType>01</PriceType><PriceAmount>10.00</PriceAmount><CurrencyCode>EUR</CurrencyCode></Price>
        <Price><PriceType>02</PriceType><PriceAmount>12.50</PriceAmount><CurrencyCode>EUR</CurrencyCode></Price>
      </SupplyDetail>
    </ProductSupply>
  </Product>
  <Product>
    <RecordReference>org.example.2</RecordReference>
    <NotificationType>03</NotificationType>
    <ProductIdentifier><ProductIDType>03</ProductIDType><IDValue>9780804429573</IDValue></ProductIdentifier>
    <DescriptiveDetail>
      <ProductForm>ZZ</ProductForm>
      <TitleDetail><TitleType>01</TitleType><TitleElement><TitleElementLevel>01</TitleElementLevel><TitleText>二</TitleText></TitleElement></TitleDetail>
      <NoContributor/>
      <Language><LanguageRole>01</LanguageRole><LanguageCode>xxx</LanguageCode></Language>
      <Subject><SubjectSchemeIdentifier>93</SubjectSchemeIdentifier><SubjectCode>FFC</SubjectCode></Subject>
    </DescriptiveDetail>
    <CollateralDetail>
      <TextContent><TextType>03</TextType><ContentAudience>00</ContentAudience><Text textformat="02"><![CDATA[<p>In <b>CDATA</b>.</p><script>alert("x")</script>]]> &lt;p&gt;Escaped &amp;amp; so.&lt;/p&gt;</Text></TextContent>
    </CollateralDetail>
    <ProductSupply><SupplyDetail>
      <Price><PriceType>02</PriceType><PriceAmount>9.9900</PriceAmount><CurrencyCode>EUR</CurrencyCode></Price>
    </SupplyDetail></ProductSupply>
  </Product>
</ONIXMessage>
