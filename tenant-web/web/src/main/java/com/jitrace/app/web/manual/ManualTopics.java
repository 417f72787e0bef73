package com.jitrace.app.web.manual;

/** Where the manual explains each console page. */
public final class ManualTopics {
    static final String INDEX = "/manual/docs/README.md";

    private ManualTopics() {}

    /** @param page like "goods" */
    public static String address(String page) {
        return "/manual/docs/" + topic(page);
    }

    private static String topic(String page) {
        return switch (page) {
            case "home", "search", "jobs" -> "guide/console.md#common-features";
            case "features" -> "guide/console.md#roles-and-pages";
            case "tasks" -> "guide/console.md#tasks";
            case "goods", "numbers", "item" -> "guide/console.md#goods-and-numbers";
            case "products", "product" -> "guide/console.md#products";
            case "codes" -> "guide/brand.md#order-codes-and-print-them";
            case "dealers" -> "guide/salesperson.md";
            case "start" -> "guide/brand.md#make-your-first-label";
            case "applications", "proposals", "organisations" -> "guide/operator.md";
            case "supplies", "partrecords", "deliveries", "claim" -> "guide/supplier.md";
            case "designs", "print", "printing", "unitlabels" -> "protect/labels.md";
            case "serials" -> "protect/own-serials.md";
            case "tags" -> "protect/nfc.md";
            case "brand" -> "protect/consumer-page.md";
            case "alerts", "thresholds" -> "protect/alerts.md";
            case "case", "questions" -> "protect/cases.md";
            case "reports" -> "protect/cases.md#consumers-reports";
            case "marks" -> "protect/market.md";
            case "flows" -> "protect/channels.md";
            case "monthly" -> "protect/monthly-report.md";
            case "recoveries" -> "protect/app.md#lost-stolen-lost-key";
            case "disputes" -> "protect/disputes.md";
            case "aftersales", "service" -> "protect/after-sales.md";
            case "domain" -> "protect/own-domain.md";
            case "ownkey" -> "protect/own-key.md";
            case "incoming" -> "guide/distributor.md#receive-a-delivery";
            case "units" -> "guide/brand.md#release-pack-and-ship";
            case "partners", "brands" -> "trace/trade.md#partnerships";
            case "sites", "sell" -> "trace/trade.md#sites";
            case "attachments" -> "customise/files.md";
            case "lots" -> "trace/trade.md#lots";
            case "zone" -> "trace/trade.md#days-and-time-zones";
            case "pack" -> "trace/packing.md";
            case "despatches" -> "trace/despatches.md";
            case "transports" -> "trace/transports.md";
            case "parts", "suppliers" -> "trace/parts.md";
            case "gates", "receive", "aside" -> "trace/gate.md";
            case "assemble", "bill", "materials", "trace" -> "trace/assembly.md";
            case "recalls", "quality", "qualitynotice" -> "trace/recalls.md";
            case "passports", "passport", "passportkeys" -> "trace/passports.md";
            case "import", "file" -> "integrate/imports.md";
            case "captures" -> "integrate/epcis.md";
            case "connections" -> "integrate/webhooks.md";
            case "routes", "route", "orders" -> "integrate/connectors.md";
            case "rules" -> "customise/own-rules.md";
            case "packs", "findings", "steps", "platform" -> "customise/industry-packs.md";
            case "restore" -> "operate/backup.md#what-a-brand-has-to-do";
            case "mail" -> "operate/mail.md#who-gets-what";
            case "network" -> "operate/validators.md";
            case "licence", "customers", "customer", "legal" -> "operate/licences.md";
            case "team", "account" -> "guide/console.md#your-account-and-team";
            case "factors" -> "operate/security.md#second-factor";
            case "security" -> "operate/security.md#security-log";
            case "leaving" -> "operate/security.md#leaving";
            default -> "README.md";
        };
    }
}
