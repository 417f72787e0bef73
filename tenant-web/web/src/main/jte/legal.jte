@param com.jitrace.app.text.Texts text
@param String title
@param java.util.List<com.jitrace.app.governance.legal.LegalText> pages
@param com.jitrace.app.web.template.LegalLinks legal
@param com.jitrace.app.web.template.TemplateContext parts
<!DOCTYPE html>
<html lang="${text.language().tag()}">
<head>
  <meta charset="utf-8" />
  <title>${title} · JiTrace</title>
  <link rel="icon" href="data:," />
  <meta name="viewport" content="width=device-width, initial-scale=1" />
  <meta name="color-scheme" content="light dark" />
  <link rel="stylesheet" href="/static/public.css" />
</head>
<body>
<header class="top">
  <p class="brand">JiTrace</p>
  <nav aria-label="${text.say("page.language")}"><a href="?lang=${text.language().other().tag()}"
      lang="${text.language().other().tag()}" data-testid="language">${text.language().other().ownName()}</a></nav>
</header>
<main>
  <section class="card">
    <h1>${title}</h1>
    @for(var page : pages)
      <div lang="${page.language().tag()}" data-testid="legal-text">
        @for(var passage : page.passages())
          @if(passage.heading())
            <h2>${passage.lines().getFirst()}</h2>
          @else
            <p>@for(var line : passage.lines())${line}<br />@endfor</p>
          @endif
        @endfor
      </div>
      <p class="soft">${text.say("legal.changed", com.jitrace.app.text.MinuteFormat.of(page.changedAt()))}</p>
    @endfor
    @for(var link : legal.in(text))
      <p><a href="${link.address()}">${link.label()}</a></p>
    @else
      <p>${text.say("legal.none")}</p>
    @endfor
    <p><a href="/?lang=${text.language().tag()}">${text.say("start.title")}</a></p>
  </section>
</main>
<footer>@template.filings(parts)</footer>
</body>
</html>
