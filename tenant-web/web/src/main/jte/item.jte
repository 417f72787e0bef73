@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.template.TemplateContext parts
@param com.jitrace.app.web.template.LegalLinks legal
@param boolean scanned = false
!{var text = page.text();}
!{var asks = page.reasonsSection().asks();}
!{var inside = page.detailsSection().inside();}
@template.branded(page = page, parts = parts, legal = legal, title = page.label(), content = @`
<main class="wide">
  !{var leads = page.sealSection().opens() && !page.warns();}
  @if(scanned && leads)
    @template.scanned(page, parts)
  @endif
  @template.verdict(page, parts.showsMaps())
  @if(scanned && !leads)
    @template.scanned(page, parts)
  @elseif(!scanned && page.sealSection().invitesTyping())
    <section class="card actions">
      <p><a href="${page.sealSection().address()}" data-testid="to-opened">${text.say("voucher.opened")}</a></p>
    </section>
  @endif
  @template.owning(page, parts)
  @if(page.isKnown())
    @template.product(page)
      @template.itemfacts(page)
  @else
    <section class="card" data-testid="product">
      <h2>${text.say(page.state().equals("MISTYPED") ? "page.typed" : "fact.code")}</h2>
      @template.facts(page.facts())
    </section>
  @endif
  @if(!inside.isEmpty())
    <section class="card" data-testid="inside">
      <h2>${text.say("page.inside")}</h2>
      <ul>
        @for(var part : inside)
          <li><strong>${part.name()}</strong><br /><span
              class="soft">${part.words()}</span>@if(!part.warning().isEmpty())<br /><strong>${part.warning()}</strong>@endif
@for(var passport : page.passportsOf(part))
<p><a href="${passport}" data-testid="to-part-passport">${text.say("packs.passport")}</a></p>
@endfor
</li>
        @endfor
      </ul>
    </section>
  @endif
  @if(!page.packSections().isEmpty())
    <link rel="stylesheet" href="/static/sections.css" />
  @endif
  @for(var section : page.packSections())
    @template.section(section)
  @endfor
  @template.files(page, parts)
  <section class="card actions">
    @if(!page.passport().isEmpty())
      <p><a href="${page.passport()}" data-testid="to-passport">${text.say("packs.passport")}</a></p>
    @endif
    @if(!page.electronicLabel().isEmpty())
      <p><a href="${page.electronicLabel()}" data-testid="to-label">${text.say("packs.electronic-label")}</a></p>
    @endif
    <details data-testid="why">
      <summary data-testid="why-open">${text.say("page.why")}</summary>
      @for(var ask : asks)
        <div class="ask ${ask.worst()}">
          <h2>${ask.question()}</h2>
          <ul class="marks">
            @for(var line : ask.lines())
              <li><span aria-hidden="true">${line.sign()}</span><span class="hidden">${line.kind()} </span>${line.words()}</li>
            @endfor
          </ul>
        </div>
      @endfor
      <div data-testid="answer">@template.facts(page.proofSection().answer())</div>
    </details>
    @if(page.isKnown())
      <details data-testid="origin">
        <summary>${text.say("page.origin")}</summary>
        @template.facts(page.facts())
        @template.facts(page.journeySection().origin())
      </details>
    @endif
    @template.journey(page, parts.showsMaps())
    @template.proof(page, parts)
  </section>
  <section class="card actions">
    @if(page.isPlaceAsked())
      @template.place(page)
    @endif
    @if(page.isKnown())
      <details>
        <summary data-testid="share">${text.say("page.share")}</summary>
        <p>${text.say("page.share.why")}</p>
        <p><a href="${page.shared()}" data-testid="shared">${page.shared()}</a></p>
        <p><a href="${page.shareByMail()}">${text.say("page.share.mail")}</a></p>
      </details>
      @if(!page.domain().isEmpty())
        <p><a href="https://${page.domain()}/" rel="noopener noreferrer"
            data-testid="ask">${text.say("page.ask", page.brandName(), page.domain())}</a></p>
      @endif
    @endif
    <p><a href="${page.card().report()}" data-testid="report-problem">${text.say("page.report")}</a></p>
    <p><a href="/?lang=${text.language().tag()}" data-testid="another">${text.say("page.another")}</a></p>
  </section>
</main>
@if(page.isPlaceAsked() && !page.place().isGiven())
  <script type="module" src="/static/locate.js?v=${parts.hash("locate.js").substring(0, 8)}" nonce="${parts.nonce()}"></script>
@endif
`)
