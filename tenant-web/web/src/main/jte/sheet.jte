@param com.jitrace.app.text.Texts text
@param java.util.List<com.jitrace.app.supply.purchasing.SupplierUploadLinkService.OpenLink> links
@param String secret
@param java.util.List<String> done
@param java.util.List<String> faults
@param java.util.List<com.jitrace.app.supply.purchasing.SupplierSheetUploadService.Waiting> waiting
@param com.jitrace.app.web.template.LegalLinks legal
@param com.jitrace.app.web.template.TemplateContext parts
!{var language = text.language();}
!{var page = com.jitrace.app.supply.purchasing.SupplierUploadLinkService.PATH + "?lang=";}
<!DOCTYPE html>
<html lang="${language.tag()}">
<head>
  <meta charset="utf-8" />
  <title>${text.say("sheet.link-title")} · JiTrace</title>
  <link rel="icon" href="data:," />
  <meta name="viewport" content="width=device-width, initial-scale=1" />
  <meta name="color-scheme" content="light dark" />
  <meta name="robots" content="noindex" />
  <link rel="stylesheet" href="/static/public.css" />
</head>
<body>
<header class="top">
  <p class="brand">JiTrace</p>
  <nav aria-label="${text.say("page.language")}"><a href="${page}${language.other().tag()}#${secret}" lang="${language.other().tag()}"
      data-testid="language">${language.other().ownName()}</a></nav>
</header>
<main>
  <section class="card">
    <h1>${text.say("sheet.link-title")}</h1>
    @for(var link : links)
      !{var order = link.order();}
      <p>${text.say("sheet.link-order", link.customer(), order.key().number(), order.pieces(), order.part(), order.partner())}</p>
      @if(!done.isEmpty())
        <div role="status" data-testid="sheet-done">
          <p><strong>${done.getFirst()}</strong></p>
          @for(var note : done.subList(1, done.size()))<p class="soft">${note}</p>@endfor
        </div>
      @elseif(!faults.isEmpty())
        <div role="alert" data-testid="sheet-faults">
          <p><strong>${text.say("sheet.link-refused")}</strong></p>
          <ul>@for(var fault : faults)<li>${fault}</li>@endfor</ul>
        </div>
      @endif
      @for(var sheet : waiting)
        <form id="waiting" method="post" action="${page}${language.tag()}" data-testid="sheet-waiting">
          <p role="status"><strong>${text.say("sheet.link-waiting", sheet.filesDone(), sheet.files())}</strong></p>
          <input type="hidden" name="secret" value="${secret}" />
          <input type="hidden" name="waiting" value="${sheet.sheetId()}" />
          <button>${text.say("sheet.link-continue")}</button>
        </form>
      @endfor
      <p>${text.say(link.target().allotment().hasMarks() ? "sheet.link-marks" : "sheet.link-labels")} ${text.say("sheet.link-columns")}</p>
      <form method="post" action="${page}${language.tag()}">
        <input type="hidden" name="secret" value="${secret}" />
        <button class="button plain" name="template" value="csv" data-testid="template">${text.say("table.template")}</button>
      </form>
      <form method="post" action="${page}${language.tag()}" enctype="multipart/form-data">
        <input type="hidden" name="secret" value="${secret}" />
        <label for="sheet">${text.say("sheet.link-file")}</label>
        <input id="sheet" name="sheet" type="file" required="required" accept=".csv,.tsv,.txt,.xlsx,.xls" data-testid="sheet" />
        <label for="archive">${text.say("sheet.link-archive")}</label>
        <input id="archive" name="archive" type="file" accept=".zip" data-testid="archive" />
        <button data-testid="send">${text.say("sheet.link-send")}</button>
      </form>
    @else
      <p data-testid="link-ended">${text.say("sheet.link-ended")}</p>
    @endfor
  </section>
</main>
@template.footer(text, legal, parts)
<script src="/static/secret-link.js" nonce="${parts.nonce()}" data-address="${page}${language.tag()}#${secret}"></script>
</body>
</html>
