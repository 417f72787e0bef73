package com.jitrace.app.table;

import com.jitrace.app.text.SpellingNormaliser;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The dictionary of column headers for all imports. Each meaning has the kind of its values, and patterns of {@linkplain SpellingNormaliser#fold folded} words in five languages; some
 * Italian words are listed with the Spanish ones.
 */
public enum ColumnHeaderDictionary implements Predicate<String> {
    CODE(
            CellValueKind.CODE,
            "codes?|(item|qr|bottle)code|bottle|datamatrix|sgtin",
            "编码|码|防伪码|追溯码|瓶码|单品码",
            "einzelcode|flaschencode",
            "codeunitaire|codeqr",
            "codigo(qr|unitario)?|codice"),
    SERIAL(
            CellValueKind.CODE,
            "serial(no|nr|number)?|sn",
            "序列号|出厂编号|铸件编?号",
            "serien(nr|nummer)",
            "(no?|numero)deserie",
            "(no?|numero)serie"),
    LINK(CellValueKind.CODE, "link|url|digitallink", "网址|链接", "webadresse", "lien", "enlace"),
    /** What else ERPs call the code or serial of an item. */
    OTHER_CODE(
            CellValueKind.CODE,
            "(product|unit|item|device)(serial(no|number)?|sn)|uniquecode|(trace|security)code",
            "sn[码号]|序列号(码|sn)|(产品|商品|设备|货品)(序列号|sn码?)|串[号码]|机身[号码]|唯一码|(产品|商品)?(物流|溯源|二维|防窜货?|监管)码|(产品|商品)(追溯|防伪)码",
            "geratenummer",
            "codedetracabilite",
            "codigodetrazabilidad"),
    WEBSITE(CellValueKind.NAME, "website", "网站", "webseite", "siteweb", "sitioweb"),
    ITEM(CellValueKind.CODE, "item|label", "标签", "etikett", "etiquette", "etiqueta"),
    LABEL_NUMBER(
            CellValueKind.CODE,
            "label(no|number|s)?|numbers?|wasted?",
            "标签(编号|序号)?|废标",
            "etikett(en)?(nr|nummer)?|nummer",
            "etiquette|numero",
            "etiqueta"),
    FIRST(CellValueKind.TEXT, "first|from", "起始编号|起", "von", "de|premier", "desde"),
    LAST(
            CellValueKind.TEXT,
            "last|to|(last|end|to)(serial|sn)(no|number)?|(serial|sn)(no|number)?(to|end)",
            "(结束|截止|终止)(编号|序列号|号码?|码)|止",
            "bis",
            "a|dernier",
            "hasta"),
    GTIN(
            CellValueKind.IDENTIFIER,
            "(gtin|ean)(8|12|13|14|code)?|upc|barcode",
            "(商品|国际)?条形?码|69码",
            "strichcode|eannummer",
            "codea?barres?|codeean",
            "codigo(debarras|ean)"),
    SKU(
            CellValueKind.REFERENCE,
            "(variant)?sku|(item|article|material)(no|nr|number)",
            "货号|物料(号|编码)",
            "(artikel|material)(nr|nummer)",
            "ugs|referencearticle",
            "codigodearticulo"),
    ARTICLE_NUMBER(
            CellValueKind.REFERENCE,
            "(product|stock)(code|no|number)",
            "(商品|产品|存货|货品)(编码|编号|代码)|物料(编号|代码)",
            "produktnummer",
            "codeproduit",
            "codigodeproducto"),
    MEASURE(
            CellValueKind.TEXT,
            "unit(ofmeasure)?|uom",
            "(计量|基本)?单位",
            "(mengen)?einheit",
            "unite(demesure)?",
            "unidad(demedida)?"),
    PICTURES(
            CellValueKind.NAME,
            "(image|picture|photo)s?(urls?|link)?",
            "图片(链接|地址)?",
            "bild(er|url)?|fotos?",
            "urldelimage",
            "imagen(es)?"),
    NAME(CellValueKind.NAME, "name", "名称", "bezeichnung", "nom", "nombre|nome"),
    PRODUCT_NAME(
            CellValueKind.NAME,
            "productname",
            "(产品|商品)名称|品名",
            "(produkt|artikel)(name|bezeichnung)",
            "nomduproduit|designation",
            "nombredelproducto"),
    ARTICLE_NAME(
            CellValueKind.NAME,
            "(item|article|material)name",
            "(物料|存货|货品)名称|商品全名",
            "materialkurztext",
            "libelle",
            "nombredelarticulo"),
    DESCRIPTION(
            CellValueKind.TEXT,
            "(product)?description",
            "(产品|商品)?(描述|说明)",
            "beschreibung",
            "descriptif",
            "descripcion|descrizione"),
    LOT(
            CellValueKind.IDENTIFIER,
            "(lot|batch|batchlot|lotbatch)(no|nr|number|id|code|nummer)?",
            "(生产)?(批号|批次号?)",
            "(chargen?|los)(no|nr|nummer|number|id)?",
            "(no?|numero)(de)?lot",
            "((no?|numero)(de)?)?(lote|lotto)(no|nr|number|id)?"),
    MADE(
            CellValueKind.DAY,
            "made(on)?|produced|production(date)?|proddate|manufactur(ed|(e|ing)date)|dateofmanufacture|mf[gd](date)?",
            "生产日期",
            "(herstell(ungs)?|produktions)datum",
            "datede(fabrication|production)",
            "fechade(fabricacion|produccion)"),
    EXPIRES(
            CellValueKind.DAY,
            "expires(on)?|exp(iry|iration)?(date)?|dateofexpiry|useby(date)?|sled(bbd)?|shelflifeexp(iry|iration)?date",
            "有效期至?|失效日期|到期日期?",
            "(verfalls?|ablauf|verbrauchs)datum|verwendbarbis",
            "(datede)?peremption|datedexpiration|dlc",
            "(fechade)?(caducidad|vencimiento)"),
    BEST_BEFORE(
            CellValueKind.DAY,
            "bestbefore(date|end)?|bestby|bb[de]",
            "保质期至|最佳食用日期",
            "mhd|mindesthaltbarkeit(sdatum)?|mindestenshaltbarbis",
            "ddm|dluo",
            "(fechade)?consumopreferente"),
    STATUS(
            CellValueKind.STATUS,
            "(item|code|lot|batch|print|scan|order|delivery|shipment|shipping|quality|qc|inspection|test)?(status|result)",
            "(订单|单据|发货)?状态|(检测|检验|测试)?结果|(综合|总)?判定(结果)?",
            "(liefer|versand|auftrags|beleg|chargen|pruf)status|zustand|(pruf)?ergebnis",
            "(statut|etat)((de|dela)?(commande|livraison))?|resultat",
            "estado(del?(pedido|envio))?|estatus|resultado"),
    REJECTED(
            CellValueKind.STATUS,
            "(is)?(reject(ed)?|void(ed)?|cancell?ed|scrap(ped)?)",
            "(是否)?(剔除|作废)",
            "ausschuss|storniert",
            "(rejete|annule)e?",
            "(rechazad|anulad|cancelad)[oa]"),
    SSCC(CellValueKind.CODE, "sscc(18)?", "物流单元代码", "nve", "codesscc", "codigosscc"),
    CASE(
            CellValueKind.CODE,
            "(case|carton|box)(code|sscc|id)?",
            "箱[码号]?",
            "karton(code|sscc)?",
            "caisse|colis",
            "caja"),
    /** A supplier's running number of a box, which is no code. */
    BOX_NUMBER(
            CellValueKind.REFERENCE,
            "(box|carton|case|ctn)(no|nr|number)",
            "(包装|[纸外])箱编?号|箱(编|序)号",
            "karton(nr|nummer)",
            "(no?|numero)de(carton|colis)",
            "(no?|numero)decaja"),
    CAP(
            CellValueKind.CODE,
            "cap(outer)?(code|id)?",
            "(瓶)?盖外?码",
            "(kappe|verschluss)(n?code)?",
            "(code)?(bouchon|capsule)",
            "(codigo)?tapon"),
    /** Of one item. Alone, "box" is a {@link #CASE}. */
    BOX(
            CellValueKind.CODE,
            "(gift|unit|item)box(code|id)?",
            "(礼|彩)?盒外?码",
            "faltschachtel(code)?",
            "(code)?(etui|coffret)",
            "(codigo)?estuche"),
    HIDDEN_CODE(
            CellValueKind.CODE,
            "(hidden|(cap)?inner)(code)?",
            "(瓶?盖)?内码|暗码|隐藏码",
            "innencode|versteckte?r?code",
            "code(cache|interieur)",
            "codigo(oculto|interior)"),
    PALLET(
            CellValueKind.CODE,
            "pallet(code|sscc|id)?",
            "托盘[码号]?|托码|垛码",
            "palette(ncode|nsscc)?",
            "codepalette",
            "palet?|tarima"),
    PARENT(
            CellValueKind.CODE,
            "(pack)?into|parent(code|id|sscc)?",
            "装入|父码|上级码",
            "verpacktin",
            "contenant",
            "contenedor"),
    CHILD(CellValueKind.CODE, "child(code|id|serial)?", "子码|下级码", "inhalt", "contenu", "contenido"),
    COUNTRY(CellValueKind.PLACE, "country(code)?", "国家", "land", "pays", "pais"),
    REGION(
            CellValueKind.PLACE,
            "region(code)?|iso31662|state|province",
            "地区|省份?",
            "bundesland|kanton",
            "canton",
            "provincia|comunidadautonoma|regione"),
    CITY(CellValueKind.PLACE, "city|town", "城?市", "ort|stadt", "ville", "ciudad|citta"),
    ADDRESS(
            CellValueKind.PLACE,
            "address|place",
            "(门店|仓库|网点|详细|联系|经营|公司|经销商)?地址|地点|所在地区?|省市区",
            "anschrift",
            "adresse",
            "direccion"),
    TIME(
            CellValueKind.DAY,
            "at|time|date|datetime|timestamp|when",
            "时间|日期",
            "datum|zeit|uhrzeit|zeitpunkt",
            "heure",
            "fecha|hora"),
    TIME_OF_SALE(
            CellValueKind.DAY,
            "datesold|sold(on|at)|saledate",
            "销售(日期|时间)",
            "verkaufsdatum",
            "datedevente",
            "fechadeventa"),
    TIME_OF_TEST(
            CellValueKind.DAY,
            "(test|inspection|measurement)(date(time)?|time)|(tested|inspected|measured)(on|at)",
            "(检验|检测|测试|试验|测量)(日期|时间)",
            "(pruf|test|mess)(datum|zeit(punkt)?)",
            "(date|heure)(dessai|detest|dutest|decontrole)",
            "(fecha|hora)de(ensayo|prueba|inspeccion)"),
    TIME_OF_SHIPMENT(
            CellValueKind.DAY,
            "(ship(ping|ment)?|d[ei]spatch)date|shipped(on|at)",
            "(发货|出库|出货)(日期|时间)",
            "versanddatum",
            "datedexpedition",
            "fechadeenvio"),
    DOCUMENT_DATE(
            CellValueKind.DAY,
            "documentdate",
            "(单据|业务|开单)(日期|时间)",
            "belegdatum",
            "datedudocument",
            "fechadeldocumento"),
    ADDRESSEE(CellValueKind.NAME, "to|addressee|party|receiver", "收货方", "empfanger", "destinataire", "destinatario"),
    SHIP_TO(CellValueKind.NAME, "recipient|shipto(gln)?", "收货单位", "warenempfanger", "livrea", "enviara"),
    PARTNER(CellValueKind.NAME, "partner", "合作伙伴", "geschaftspartner", "partenaire", "socio"),
    CUSTOMER(
            CellValueKind.NAME,
            "customer(name)?",
            "客户(名称|全称)?|(购货|购买|往来)单位(名称)?|收货(客户|经销商)",
            "kunde(nname)?",
            "client",
            "cliente"),
    DISTRIBUTOR(CellValueKind.NAME, "distributor", "(所属)?经销商", "handler", "distributeur", "distribuidor"),
    DEALER_NAME(
            CellValueKind.NAME,
            "(dealer|distributor|partner)name|dealer",
            "(经销商|代理商|分销商|客户|单位|企业|合作伙伴)(名称|全称)|经销商|代理商",
            "handlername",
            "nomdudistributeur",
            "nombredeldistribuidor"),
    PARTNER_NUMBER(
            CellValueKind.IDENTIFIER,
            "(dealer|distributor|partner|customer)(no|nr|number|code|id)",
            "(经销商|代理商|分销商|客户|合作伙伴)(编号|编码|代码)|编号",
            "(handler|kunden|partner)(nr|nummer)",
            "(code|no?|numero)(de|du)?(client|distributeur|partenaire)",
            "(codigo|no?|numero)(de|del)?(cliente|distribuidor|socio)"),
    CONTACT(
            CellValueKind.NAME,
            "contact(person|name)?",
            "联系人(姓名)?|负责人",
            "ansprechpartner(in)?|kontakt",
            "interlocuteur",
            "(personade)?contacto"),
    PHONE(
            CellValueKind.REFERENCE,
            "(contact)?(phone|telephone|tel|mobile)(no|number)?",
            "(联系人?)?(电话|手机)(号码?)?|联系方式",
            "telefon(nr|nummer)?",
            "portable",
            "telefono|movil"),
    SALESPERSON(
            CellValueKind.NAME,
            "sales(person|man|woman|rep|representative)|accountmanager",
            "(负责|所属)?(业务员|业务经理|业务代表|销售员|销售代表|销售经理|客户经理)",
            "aussendienst|vertreter(in)?",
            "commercial",
            "comercial|vendedor"),
    COMPANY(CellValueKind.NAME, "company(name)?", "公司名称", "firma|firmenname", "societe|entreprise", "empresa"),
    ORDER(
            CellValueKind.REFERENCE,
            "order(no|number)?|po(number)?|purchaseorder",
            "订单编?号|采购单号",
            "(bestell|auftrags)(nr|nummer)",
            "((no?|numero)de)?commande",
            "((no?|numero)de)?pedido"),
    DESPATCH(
            CellValueKind.REFERENCE,
            "d[ei]spatch(no|number)?|delivery(note|no|number)|asn",
            "(发货|送货|出库)单号",
            "lieferschein(nr|nummer)?",
            "bondelivraison",
            "albaran"),
    DOCUMENT_NUMBER(
            CellValueKind.REFERENCE,
            "doc(ument)?(no|number)",
            "单据编?号|单号|(销售)?(发货|送货|出库|销货)单编号|销售出库单号|销货单号",
            "beleg(nr|nummer)",
            "(no?|numero)dedocument",
            "(no?|numero)dedocumento"),
    TYPE(CellValueKind.TEXT, "kind|type", "类型", "art|typ", "genre", "tipo"),
    TRANSACTION_TYPE(
            CellValueKind.TEXT,
            "(transaction|receipt|document)type",
            "(交易|单据)类型",
            "(beleg|vorgangs)(art|typ)",
            "typedetransaction",
            "tipodetransaccion"),
    QUANTITY(CellValueKind.AMOUNT, "(net)?(qty|quantity)", "(销售)?数量", "menge|anzahl", "quantite", "cantidad|quantita"),
    MOVED_QUANTITY(
            CellValueKind.AMOUNT,
            "(qty|quantity)(shipped|delivered|received|ordered)|(shipped|delivered|received|order(ed)?)(qty|quantity)|count|pieces",
            "(实发|实收|出库|入库|发货|收货|订购|订货|基本)数量|件数|张数",
            "liefermenge|stuck(zahl)?",
            "quantitelivree",
            "cantidadentregada"),
    AMOUNT(CellValueKind.AMOUNT, "amount|total", "(销售|实收)?金额", "betrag", "montant", "importe|importo"),
    SITE(
            CellValueKind.NAME,
            "(site|shop|store|branch)(name)?",
            "(门店|店铺|仓库|网点)(名称)?|店名",
            "filiale|standort",
            "magasin|boutique",
            "tienda|sucursal"),
    GLN(CellValueKind.IDENTIFIER, "gln|globallocationnumber", "位置码", "iln", "codegln", "codigogln"),
    LANGUAGE(CellValueKind.TEXT, "lang(uage)?(code)?|locale", "语言", "sprache", "langue", "idioma|lingua"),
    ORIGINAL(
            CellValueKind.NAME,
            "original|text|source(text)?",
            "原文",
            "(original|ausgangs)text",
            "texte(source)?",
            "texto(original)?"),
    TRANSLATION(
            CellValueKind.NAME,
            "translation|target(text)?",
            "译文|翻译",
            "ubersetzung",
            "traduction",
            "traduccion|traduzione"),
    SIGNS(CellValueKind.NAME, "signs", "特征", "merkmale", "signes", "rasgos"),
    VOUCHER(
            CellValueKind.NEW_IDENTIFIER,
            "(voucher|coupon|promo)(code)?s?|(discount|promotion|gift(card)?)codes?",
            "优惠[券码]|(优惠|卡|代金)?券[码号]|优惠券编[码号]|兑换码",
            "gutschein(code)?|rabattcode",
            "codepromo|bon",
            "cupon|vale"),
    LOGIN(
            CellValueKind.NAME,
            "login|signinname|user(name)?",
            "登录名",
            "benutzer(name)?|anmeldename",
            "identifiant",
            "usuario"),
    ROLE(CellValueKind.TEXT, "role", "角色", "rolle", "fonction", "rol"),
    PLACES(
            CellValueKind.PLACE,
            "places|regions?|territory",
            "(授权)?区域|地区",
            "(vertriebs)?gebiete?",
            "territoire",
            "territorio"),
    SALES_AREA(
            CellValueKind.PLACE,
            "sales(area|territory|region)s?|territories",
            "(销售|经销|代理|负责|市场|所辖)(区域|范围|地区|城市)|授权(范围|地区|城市)",
            "verkaufsgebiete?",
            "zonedevente",
            "zonadeventas?"),
    DAYS(CellValueKind.TEXT, "days", "(授权|有效)?天数", "tage", "jours", "dias"),
    ADMITS(CellValueKind.TEXT, "admits|mayadmit", "可发展下级", "darfaufnehmen", "peutadmettre", "puedeadmitir"),
    FILE(
            CellValueKind.NAME,
            "file(name)?|document|attachment|pdf",
            "文件名?称?|附件|照片",
            "datei(name)?|dokument",
            "(nomdu)?fichier",
            "archivo|fichero"),
    HEAT(
            CellValueKind.IDENTIFIER,
            "(heat|melt|cast)(no|nr|number)?",
            "炉批?号|熔炼号",
            "schmelzen?(nr|nummer)?",
            "((no?|numero)de)?coulee",
            "((no?|numero)de)?colada"),
    SUPPLIER(CellValueKind.NAME, "supplier(name)?", "供应商(名称)?", "lieferant", "fournisseur", "proveedor"),
    SUPPLIER_NUMBER(
            CellValueKind.IDENTIFIER,
            "(supplier|vendor)(no|nr|number|code|id)",
            "供应商(编号|编码|代码)",
            "lieferanten(nr|nummer)",
            "(code|no?|numero)(de|du)?fournisseur",
            "(codigo|no?|numero)(de|del)?proveedor"),
    STEP(
            CellValueKind.TEXT,
            "(business|test|process)?step",
            "(测试|检测|检验)?(步骤|工序)|(测试|检测|检验)项目",
            "schritt",
            "etape",
            "paso"),
    CERTIFICATE(
            CellValueKind.TEXT, "certificate", "证书|质保书|合格证|材质证明书?|质量证明书?", "zertifikat", "certificat", "certificado");

    /** Like "(optional)", "(YYYY-MM-DD)" or the GS1 identifier "(17)". Other words in brackets may change the meaning. */
    private static final Pattern HINT =
            Pattern.compile("(?i)[(（](optional|required|[必选]填|[0-9]{2}|[-./ymdjt]{4,10})[)）]");

    /** Words of the meanings above that files also have beside a usual word for the same, like 69码 beside 商品条码. */
    private static final Pattern SECOND_NAME = Pattern.compile("国际条形?码|69码"
            + "|(promotion|gift(card)?)codes?|discounts?|rabatt|(优惠|卡|代金)券[码号]|券号|优惠券编[码号]"
            + "|(last|end|to)(serial|sn).*|(serial|sn).*(to|end)|(截止|终止|结束(?!编号)).*[号码]");

    private final CellValueKind kind;
    private final Pattern words;

    ColumnHeaderDictionary(
            CellValueKind kind, String english, String chinese, String german, String french, String spanish) {
        this.kind = kind;
        words = Pattern.compile(String.join("|", english, chinese, german, french, spanish));
    }

    public CellValueKind kind() {
        return kind;
    }

    public static boolean isKnown(String header) {
        return Stream.of(values()).anyMatch(meaning -> meaning.test(header));
    }

    /** That of the first meaning which a header can have. */
    public static CellValueKind kindOf(String header) {
        return Stream.of(values())
                .filter(meaning -> meaning.test(header))
                .findFirst()
                .map(ColumnHeaderDictionary::kind)
                .orElse(CellValueKind.TEXT);
    }

    @Override
    public boolean test(String header) {
        return words.matcher(folded(header)).matches();
    }

    public static boolean isSecondName(String header) {
        return SECOND_NAME.matcher(folded(header)).matches();
    }

    /** Whether a field takes such a column only if it finds no other. */
    public static boolean ranksLast(String header) {
        return isSecondName(header) || OTHER_CODE.or(ARTICLE_NUMBER).test(header);
    }

    private static String folded(String header) {
        return SpellingNormaliser.fold(HINT.matcher(header).replaceAll(""));
    }
}
