@param com.jitrace.app.text.Texts text
@param java.util.List<com.jitrace.app.web.publicpage.PassportPage> pages
@param com.jitrace.app.web.template.LegalLinks legal
@param com.jitrace.app.web.template.TemplateContext parts
<!DOCTYPE html>
!{var band = pages.isEmpty() ? com.jitrace.app.web.publicpage.PageBand.PLAIN : pages.getFirst().band();}
<html lang="${text.language().tag()}" dir="${text.language().direction()}">
<head>
<meta charset="utf-8" />
<title>${pages.isEmpty() ? text.say("passport.none") : pages.getFirst().title()} · JiTrace</title>
<link rel="icon" href="data:," />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="robots" content="noindex" />
<meta name="color-scheme" content="light dark" />
<link rel="stylesheet" href="/static/public.css" />
<link rel="stylesheet" href="/static/passport.css" />
<style nonce="${parts.nonce()}">.band{background:${band.look().colour().hex()};color:${band.look().colour().ink()};}</style>
</head>
<body>
@template.band(text, band, tag -> "?lang=" + tag + (pages.isEmpty() ? "" : pages.getFirst().sameTime()))
<main class="passport">
  @if(pages.isEmpty())
    <section class="verdict grey"><h1>${text.say("passport.none")}</h1><p class="advice">${text.say("passport.none-text")}</p></section>
  @endif
  @for(var page : pages)
    @for(var card : page.warning())
      <section class="verdict ${card.colour()}" data-testid="warning">
        <p class="label">@template.icon(card.symbol())${card.headline()}</p>
        <p class="advice">${card.advice()}</p>
      </section>
    @endfor
    <section class="card">
      <h1>${page.title()}</h1>
      <p>${page.about()}</p>
      <p class="soft">${text.say("passport.stated", page.passport().brandName(), page.written())}</p>
      @if(page.keyRefused())<p class="step" role="alert">${text.say("passport.key-refused")}</p>@endif
      @if(page.passport().archived())<p class="step" data-testid="archived">${text.say("passport.archived")}</p>@endif
      @if(page.isDated())<p class="step" data-testid="dated">${text.say("passport.dated")}</p>@endif
      @if(!page.key().isEmpty())
        <p class="step">${text.say("passport.read-as", text.say("passports.audience." + page.passport().audience()))}</p>
      @endif
      @if(page.isOfItem())<p><a class="button" href="${page.itemAddress()}">${text.say("passport.check")}</a></p>@endif
    </section>
    @for(var chapter : page.chapters().entrySet())
      <section class="card">
        <h2>${chapter.getKey()}</h2>
        <dl>
          @for(var field : chapter.getValue())
            <div data-testid="field-${field.id()}">
              <dt>${field.label()}@if(field.closed()) <small>${text.say("passport.closed")}</small>@endif</dt>
              <dd>@if(field.isLink())<a href="${field.value()}" rel="nofollow noreferrer">${field.value()}</a>@elseif(field.translation().isEmpty())<bdi
                  >${field.value()}</bdi>@else<bdi>${field.translation()}</bdi><br /><small
                  class="soft">${text.say("passport.original", field.value())}</small>@endif</dd>
            </div>
          @endfor
        </dl>
      </section>
    @endfor
    @if(page.key().isEmpty())
      <form class="card" method="post" action="${page.address()}${page.sameTime()}">
        <h2>${text.say("passport.more")}</h2>
        <p>${text.say("passport.more-text")}</p>
        <label for="key">${text.say("passport.key")}</label>
        <p><input id="key" name="key" type="text" maxlength="100" autocomplete="off" spellcheck="false" required data-testid="key" /></p>
        <button data-testid="use-key">${text.say("passport.use-key")}</button>
      </form>
    @endif
    <form class="card" method="post" action="${page.address()}">
      <h2>${text.say("passport.versions")}</h2>
      <p>${text.say("passport.versions-text")}</p>
      <input type="hidden" name="key" value="${page.key()}" />
      <label for="at">${text.say("passport.version")}</label>
      <p><select id="at" name="at" data-testid="version">
        <option value="newest">${text.say("passport.newest")}</option>
        @for(var one : page.history())
          <option value="${one.writtenAt()}" selected="${one.writtenAt() == page.at()}">${page.name(one)}</option>
        @endfor
      </select></p>
      <p>
        <button data-testid="show-version">${text.say("passport.show")}</button>
        <button class="button plain" name="format" value="json">JSON</button>
        <a class="button plain" href="${page.proofAddress()}" download="passport-proof.json"
            data-testid="proof">${text.say("passport.proof")}</a>
      </p>
    </form>
  @endfor
</main>
@template.footer(text, legal, parts)
</body>
</html>
