@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.template.TemplateContext parts
@param com.jitrace.app.web.template.LegalLinks legal
@param String ownReport = ""
!{var text = page.text();}
!{var inside = page.detailsSection().inside();}
@template.branded(page = page, parts = parts, legal = legal, title = page.label(), content = @`
<main class="wide">
  @template.verdict(page, parts)
  @if(!ownReport.isEmpty())
    <section class="card actions"><p><a href="${ownReport}" data-testid="own-report">${text.say("report.yours")}</a></p></section>
  @endif
  @template.owning(page, parts)
  ${parts.fragment("journey.jte", page.journeySection(parts.showsMaps()))}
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
  @template.more(page, parts)
</main>
@if(page.isPlaceAsked() && !page.place().isGiven())
  <script type="module" src="/static/locate.js?v=${parts.hash("locate.js").substring(0, 8)}" nonce="${parts.nonce()}"></script>
@endif
`)
