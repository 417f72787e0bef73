package com.jitrace.app.web.console.list;

import com.jitrace.app.table.SpreadsheetOutputFormat;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.CanonicalJson;
import java.net.URI;
import java.util.List;

/** @param address of the page with its filters, like "/console/goods.xhtml?q=wine" */
record ListExportOrder(
        String address, String list, List<String> columns, SpreadsheetOutputFormat format, Language language) {
    static ListExportOrder of(CanonicalJson json) {
        return new ListExportOrder(
                json.text("address"),
                json.text("list"),
                json.texts("columns"),
                SpreadsheetOutputFormat.valueOf(json.text("format")),
                Language.named(json.text("language")).orElseThrow());
    }

    CanonicalJson json() {
        return CanonicalJson.EMPTY
                .with("address", address)
                .with("list", list)
                .with("columns", columns)
                .with("format", format.name())
                .with("language", language.tag());
    }

    String path() {
        return URI.create(address).getPath();
    }

    String fileName() {
        String page = path().replace("/console/", "").replace(".xhtml", "");
        return format.fileName(page.equals(list) ? page : page + "-" + list);
    }
}
