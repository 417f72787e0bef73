@param com.jitrace.app.text.Texts text
@param java.util.List<com.jitrace.app.supply.quality.QualityClaimLinkService.OpenLink> links
@param String secret
@param String name
@param com.jitrace.app.supply.quality.QualityClaimAnswer typed
@param String message
@param com.jitrace.app.web.template.LegalLinks legal
@param com.jitrace.app.web.template.TemplateContext parts
!{var language = text.language();}
!{var page = com.jitrace.app.supply.quality.QualityClaimLinkService.PATH + "?lang=";}
<!DOCTYPE html>
<html lang="${language.tag()}">
<head>
  <meta charset="utf-8" />
  <title>${text.say("quality.link.title")} · JiTrace</title>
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
    <h1>${text.say("quality.link.title")}</h1>
    @for(var link : links)
      !{var claim = link.claim();}
      @if(!message.isEmpty())<p role="alert" data-testid="claim-fault"><strong>${message}</strong></p>@endif
      <p>${text.say("quality.link.claim", link.customer(), claim.count(), claim.part(), claim.partner(), claim.due().toString())}</p>
      <dl>
        @if(!claim.lots().isEmpty())<dt>${text.say("trace.lot")}</dt><dd>${claim.lots()}</dd>@endif
        <dt>${text.say("quality.what")}</dt><dd class="said">${claim.fault().words()}</dd>
        <dt>${text.say("quality.todo")}</dt><dd class="said">${claim.fault().remedy()}</dd>
        <dt>${text.say("quality.severity")}</dt><dd>${text.say("quality.severity." + claim.fault().severity())}</dd>
      </dl>
      @for(var file : claim.files())
        <form method="post" action="${page}${language.tag()}" target="_blank">
          <input type="hidden" name="secret" value="${secret}" />
          <p><button class="button plain" name="file" value="${file.hash()}" data-testid="claim-file">${file.name()}</button></p>
        </form>
      @endfor
      <h2>${text.say("quality.answer")}</h2>
      <p>${text.say("quality.link.once")}</p>
      <form method="post" action="${page}${language.tag()}" enctype="multipart/form-data">
        <input type="hidden" name="secret" value="${secret}" />
        <label for="name">${text.say("quality.link.name")}</label>
        <input id="name" name="name" type="text" required="required" maxlength="120" autocomplete="name" value="${name}"
          data-testid="claim-name" />
        <label for="words">${text.say("quality.answer-how")}</label>
        <textarea id="words" name="words" required="required" maxlength="1000" data-testid="claim-words">${typed.words()}</textarea>
        @for(var measure : typed.measures().all())
          <label for="${measure.name()}">${text.say("quality.measure." + measure.name())}</label>
          <textarea id="${measure.name()}" name="${measure.name()}" maxlength="2000"
            data-testid="measure-${measure.name()}">${measure.words()}</textarea>
        @endfor
        <label for="document">${text.say("quality.link.file")}</label>
        <input id="document" name="document" type="file" accept="application/pdf,image/jpeg,image/png,image/webp"
          data-testid="quality-file" />
        <label for="decision">${text.say("quality.link.decision")}</label>
        <select id="decision" name="decision" required="required" data-testid="claim-decision">
          <option value="">${text.say("console.choose")}</option>
          <option value="accept" selected="${!message.isEmpty() && typed.accepted()}">${text.say("quality.accept")}</option>
          <option value="decline" selected="${!message.isEmpty() && !typed.accepted()}">${text.say("quality.decline")}</option>
        </select>
        <button data-testid="send">${text.say("sheet.link-send")}</button>
      </form>
    @else
      @if(message.isEmpty())
        <p data-testid="link-ended">${text.say("sheet.link-ended")}</p>
      @else
        <p role="status" data-testid="claim-done"><strong>${message}</strong></p>
      @endif
    @endfor
  </section>
</main>
@template.footer(text, legal, parts)
<script src="/static/secret-link.js" nonce="${parts.nonce()}" data-address="${page}${language.tag()}#${secret}"></script>
</body>
</html>
