package com.jitrace.app.table;

import com.jitrace.app.text.Spelling;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The dictionary of column headers for all imports. Each meaning has patterns of {@linkplain Spelling#fold folded} words in five languages; some
 * Italian words are listed with the Spanish ones.
 */
public enum Header implements Predicate<String> {
    CODE(
            "codes?|(item|qr|bottle)code|bottle|datamatrix|sgtin",
            "编码|码|防伪码|追溯码|瓶码|单品码",
            "einzelcode|flaschencode",
            "codeunitaire|codeqr",
            "codigo(qr|unitario)?|codice"),
    SERIAL("serial(no|nr|number)?|sn", "序列号|出厂编号", "serien(nr|nummer)", "(no?|numero)deserie", "(no?|numero)serie"),
    LINK("link|url|digitallink", "网址|链接", "webadresse", "lien", "enlace"),
    WEBSITE("website", "网站", "webseite", "siteweb", "sitioweb"),
    ITEM("item|label", "标签", "etikett", "etiquette", "etiqueta"),
    LABEL_NUMBER(
            "label(no|number|s)?|numbers?|wasted?",
            "标签(编号|序号)?|废标",
            "etikett(en)?(nr|nummer)?|nummer",
            "etiquette|numero",
            "etiqueta"),
    FIRST("first|from", "起始编号|起", "von", "de|premier", "desde"),
    LAST("last|to", "结束编号|止", "bis", "a|dernier", "hasta"),
    GTIN(
            "(gtin|ean)(8|12|13|14|code)?|upc|barcode",
            "(商品)?条形?码",
            "strichcode|eannummer",
            "codea?barres?|codeean",
            "codigo(debarras|ean)"),
    SKU(
            "(variant)?sku|(item|article|material)(no|nr|number)",
            "货号|物料(号|编码)",
            "(artikel|material)(nr|nummer)",
            "ugs|referencearticle",
            "codigodearticulo"),
    MEASURE("unit(ofmeasure)?|uom", "(计量|基本)?单位", "(mengen)?einheit", "unite(demesure)?", "unidad(demedida)?"),
    PICTURES(
            "(image|picture|photo)s?(urls?|link)?", "图片(链接|地址)?", "bild(er|url)?|fotos?", "urldelimage", "imagen(es)?"),
    NAME("name", "名称", "bezeichnung", "nom", "nombre|nome"),
    PRODUCT_NAME(
            "productname",
            "(产品|商品)名称|品名",
            "(produkt|artikel)(name|bezeichnung)",
            "nomduproduit|designation",
            "nombredelproducto"),
    DESCRIPTION("(product)?description", "(产品|商品)?(描述|说明)", "beschreibung", "descriptif", "descripcion|descrizione"),
    LOT(
            "(lot|batch|batchlot|lotbatch)(no|nr|number|id|code|nummer)?",
            "(生产)?(批号|批次号?)",
            "(chargen?|los)(no|nr|nummer|number|id)?",
            "(no?|numero)(de)?lot",
            "((no?|numero)(de)?)?(lote|lotto)(no|nr|number|id)?"),
    MADE(
            "made(on)?|produced|production(date)?|proddate|manufactur(ed|(e|ing)date)|dateofmanufacture|mf[gd](date)?",
            "生产日期",
            "(herstell(ungs)?|produktions)datum",
            "datede(fabrication|production)",
            "fechade(fabricacion|produccion)"),
    EXPIRES(
            "expires(on)?|exp(iry|iration)?(date)?|dateofexpiry|useby(date)?|sled(bbd)?|shelflifeexp(iry|iration)?date",
            "有效期至?|失效日期|到期日期?",
            "(verfalls?|ablauf|verbrauchs)datum|verwendbarbis",
            "(datede)?peremption|datedexpiration|dlc",
            "(fechade)?(caducidad|vencimiento)"),
    BEST_BEFORE(
            "bestbefore(date|end)?|bestby|bb[de]",
            "保质期至|最佳食用日期",
            "mhd|mindesthaltbarkeit(sdatum)?|mindestenshaltbarbis",
            "ddm|dluo",
            "(fechade)?consumopreferente"),
    STATUS(
            "(item|code|lot|batch|print|scan|order|delivery|shipment|shipping|quality|qc|inspection)?(status|result)",
            "(订单|单据|发货)?状态|(检测|检验)?结果",
            "(liefer|versand|auftrags|beleg|chargen|pruf)status|zustand|(pruf)?ergebnis",
            "(statut|etat)((de|dela)?(commande|livraison))?|resultat",
            "estado(del?(pedido|envio))?|estatus|resultado"),
    REJECTED(
            "(is)?(reject(ed)?|void(ed)?|cancell?ed|scrap(ped)?)",
            "(是否)?(剔除|作废)",
            "ausschuss|storniert",
            "(rejete|annule)e?",
            "(rechazad|anulad|cancelad)[oa]"),
    SSCC("sscc(18)?", "物流单元代码", "nve", "codesscc", "codigosscc"),
    CASE("(case|carton|box)(code|sscc|id)?", "箱[码号]?", "karton(code|sscc)?", "caisse|colis", "caja"),
    PALLET("pallet(code|sscc|id)?", "托盘[码号]?|托码|垛码", "palette(ncode|nsscc)?", "codepalette", "palet?|tarima"),
    PARENT("(pack)?into|parent(code|id|sscc)?", "装入|父码|上级码", "verpacktin", "contenant", "contenedor"),
    CHILD("child(code|id|serial)?", "子码|下级码", "inhalt", "contenu", "contenido"),
    COUNTRY("country(code)?", "国家", "land", "pays", "pais"),
    REGION(
            "region(code)?|iso31662|state|province",
            "地区|省份?",
            "bundesland|kanton",
            "canton",
            "provincia|comunidadautonoma|regione"),
    CITY("city|town", "城?市", "ort|stadt", "ville", "ciudad|citta"),
    ADDRESS("address|place", "(门店|仓库|网点|详细|联系|经营|公司|经销商)?地址|地点|所在地区?|省市区", "anschrift", "adresse", "direccion"),
    TIME("at|time|date|datetime|timestamp|when", "时间|日期", "datum|zeit|uhrzeit|zeitpunkt", "heure", "fecha|hora"),
    TIME_OF_SALE("datesold|sold(on|at)|saledate", "销售(日期|时间)", "verkaufsdatum", "datedevente", "fechadeventa"),
    ADDRESSEE("to|addressee|party|receiver", "收货方", "empfanger", "destinataire", "destinatario"),
    SHIP_TO("recipient|shipto(gln)?", "收货单位", "warenempfanger", "livrea", "enviara"),
    PARTNER("partner", "合作伙伴", "geschaftspartner", "partenaire", "socio"),
    DISTRIBUTOR("distributor", "(所属)?经销商", "handler", "distributeur", "distribuidor"),
    DEALER_NAME(
            "(dealer|distributor|partner)name|dealer",
            "(经销商|代理商|分销商|客户|单位|企业|合作伙伴)(名称|全称)|经销商|代理商",
            "handlername",
            "nomdudistributeur",
            "nombredeldistribuidor"),
    PARTNER_NUMBER(
            "(dealer|distributor|partner|customer)(no|nr|number|code|id)",
            "(经销商|代理商|分销商|客户|合作伙伴)(编号|编码|代码)|编号",
            "(handler|kunden|partner)(nr|nummer)",
            "(code|no?|numero)(de|du)?(client|distributeur|partenaire)",
            "(codigo|no?|numero)(de|del)?(cliente|distribuidor|socio)"),
    CONTACT(
            "contact(person|name)?",
            "联系人(姓名)?|负责人",
            "ansprechpartner(in)?|kontakt",
            "interlocuteur",
            "(personade)?contacto"),
    PHONE(
            "(contact)?(phone|telephone|tel|mobile)(no|number)?",
            "(联系人?)?(电话|手机)(号码?)?|联系方式",
            "telefon(nr|nummer)?",
            "portable",
            "telefono|movil"),
    SALESPERSON(
            "sales(person|man|woman|rep|representative)|accountmanager",
            "(负责|所属)?(业务员|业务经理|业务代表|销售员|销售代表|销售经理|客户经理)",
            "aussendienst|vertreter(in)?",
            "commercial",
            "comercial|vendedor"),
    COMPANY("company(name)?", "公司名称", "firma|firmenname", "societe|entreprise", "empresa"),
    ORDER(
            "order(no|number)?|po(number)?|purchaseorder",
            "订单编?号|采购单号",
            "(bestell|auftrags)(nr|nummer)",
            "((no?|numero)de)?commande",
            "((no?|numero)de)?pedido"),
    DESPATCH(
            "d[ei]spatch(no|number)?|delivery(note|no|number)|asn",
            "(发货|送货|出库)单号",
            "lieferschein(nr|nummer)?",
            "bondelivraison",
            "albaran"),
    TYPE("kind|type", "类型", "art|typ", "genre", "tipo"),
    TRANSACTION_TYPE(
            "(transaction|receipt|document)type",
            "(交易|单据)类型",
            "(beleg|vorgangs)(art|typ)",
            "typedetransaction",
            "tipodetransaccion"),
    QUANTITY("(net)?(qty|quantity)", "(销售)?数量", "menge|anzahl", "quantite", "cantidad|quantita"),
    AMOUNT("amount|total", "(销售|实收)?金额", "betrag", "montant", "importe|importo"),
    SITE(
            "(site|shop|store|branch)(name)?",
            "(门店|店铺|仓库|网点)(名称)?|店名",
            "filiale|standort",
            "magasin|boutique",
            "tienda|sucursal"),
    GLN("gln|globallocationnumber", "位置码", "iln", "codegln", "codigogln"),
    LANGUAGE("lang(uage)?(code)?|locale", "语言", "sprache", "langue", "idioma|lingua"),
    ORIGINAL("original|text|source(text)?", "原文", "(original|ausgangs)text", "texte(source)?", "texto(original)?"),
    TRANSLATION("translation|target(text)?", "译文|翻译", "ubersetzung", "traduction", "traduccion|traduzione"),
    SIGNS("signs", "特征", "merkmale", "signes", "rasgos"),
    VOUCHER(
            "(voucher|coupon|discount|promo)(code)?s?",
            "优惠[券码]|券码|兑换码",
            "(gutschein|rabatt)(code)?",
            "codepromo|bon",
            "cupon|vale"),
    LOGIN("login|signinname|user(name)?", "登录名", "benutzer(name)?|anmeldename", "identifiant", "usuario"),
    ROLE("role", "角色", "rolle", "fonction", "rol"),
    PLACES("places|regions?|territory", "(授权)?区域|地区", "(vertriebs)?gebiete?", "territoire", "territorio"),
    SALES_AREA(
            "sales(area|territory|region)s?|territories",
            "(销售|经销|代理|负责|市场|所辖)(区域|范围|地区|城市)|授权(范围|地区|城市)",
            "verkaufsgebiete?",
            "zonedevente",
            "zonadeventas?"),
    DAYS("days", "(授权|有效)?天数", "tage", "jours", "dias"),
    ADMITS("admits|mayadmit", "可发展下级", "darfaufnehmen", "peutadmettre", "puedeadmitir"),
    FILE("file(name)?|document|attachment|pdf", "文件名?称?|附件", "datei(name)?|dokument", "(nomdu)?fichier", "archivo|fichero"),
    HEAT("(heat|melt|cast)(no|nr|number)?", "炉批?号|熔炼号", "schmelzen?(nr|nummer)?", "((no?|numero)de)?coulee", "((no?|numero)de)?colada"),
    SUPPLIER("supplier(name)?", "供应商(名称)?", "lieferant", "fournisseur", "proveedor"),
    STEP("(business)?step", "步骤", "schritt", "etape", "paso"),
    CERTIFICATE("certificate", "证书", "zertifikat", "certificat", "certificado");

    /** Like "(optional)", "(YYYY-MM-DD)" or the GS1 identifier "(17)". Other words in brackets may change the meaning. */
    private static final Pattern HINT =
            Pattern.compile("(?i)[(（](optional|required|[必选]填|[0-9]{2}|[-./ymdjt]{4,10})[)）]");

    private final Pattern words;

    Header(String english, String chinese, String german, String french, String spanish) {
        words = Pattern.compile(String.join("|", english, chinese, german, french, spanish));
    }

    @Override
    public boolean test(String header) {
        return words.matcher(Spelling.fold(HINT.matcher(header).replaceAll(""))).matches();
    }
}
