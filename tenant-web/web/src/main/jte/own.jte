@param com.jitrace.app.text.Texts text
@param java.util.List<com.jitrace.app.web.publicpage.prooflink.ProofLinkPage> links
@param com.jitrace.app.web.template.LegalLinks legal
@param com.jitrace.app.web.template.TemplateContext parts
<!DOCTYPE html>
<html lang="${text.language().tag()}" dir="${text.language().direction()}">
<head>
<meta charset="utf-8" />
<title>${text.say("own.title")} · JiTrace</title>
<link rel="icon" href="data:," />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="robots" content="noindex" />
<meta name="color-scheme" content="light dark" />
<link rel="stylesheet" href="/static/public.css" />
</head>
<body>
<header class="top">
  <p class="brand">JiTrace</p>
  @template.languages(text = text, address = tag -> "?lang=" + tag)
</header>
<main>
  @if(links.isEmpty())
    <section class="verdict grey"><h1>${text.say("own.ended")}</h1><p class="advice">${text.say("own.ended.text")}</p></section>
  @endif
  @for(var own : links)
    <section class="verdict ${own.colour()}">
      <p class="label">@template.icon(own.colour())${own.label()}</p>
      <h1>${own.headline()}</h1>
      <p class="advice">${own.advice()}</p>
      <p class="note">${text.say("own.for")} <q
          data-testid="for">${own.link().request().subject()}</q><br />${text.say("own.elsewhere")}</p>
      <p class="note" data-testid="which-item"><strong>${own.whichItem()}</strong></p>
      <p class="note" data-testid="backing">${own.history()}</p>
      @for(var note : own.wording().notes())
        <p class="note"><strong>${note}</strong></p>
      @endfor
    </section>
    @for(var product : own.product())
      <section class="card">
        <h2>${product.name()} · ${own.wording().verdict().brand()}</h2>
        <div class="pictures">@for(var picture : own.pictures())<img src="${picture}" alt="${product.name()}" />@endfor</div>
        <p>${text.say("own.compare")}</p>
        <ul>@for(var sign : product.signs())<li>${sign}</li>@endfor</ul>
      </section>
    @endfor
    <section class="card" id="live">
      <h2>${text.say("own.live")}</h2>
      <p>${text.say("own.live.text")} <strong data-testid="digits">${own.digits()}</strong></p>
      <p class="step" data-testid="live">${own.live()}</p>
      <p><a class="button" href="${own.lookAgain()}" data-testid="look-again">${text.say("own.again")}</a></p>
    </section>
    <section class="card">
      <h2>${text.say("own.safely")}</h2>
      <p>${text.say("own.safely.text")}</p>
      <p class="soft">${text.say("own.until", own.until())}</p>
    </section>
  @endfor
</main>
@template.footer(text, legal, parts)
</body>
</html>
