@param com.jitrace.app.web.publicpage.ItemPage page
@param boolean maps
!{var text = page.text();}
!{var card = page.card();}
!{var owning = page.owning();}
<section class="verdict ${page.colour()}" data-testid="verdict" data-state="${page.state()}" aria-labelledby="headline">
  @for(var reason : page.packReasons())
    @if(reason.stops())
      <p class="reason red" data-testid="pack-reason">${reason.in(text)}</p>
    @endif
  @endfor
  <p class="label">@template.icon(card.symbol())${page.label()}</p>
  <h1 id="headline" data-testid="headline">${page.headline()}</h1>
  <p class="advice" data-testid="advice">${page.advice()}</p>
  @for(var reason : page.packReasons())
    @if(!reason.stops())
      <p class="${reason.isNote() ? "note" : "reason amber"}" data-testid="pack-reason">${reason.in(text)}</p>
    @endif
  @endfor
  @if(!card.earlierChecks().isEmpty())
    <p class="note" data-testid="earlier-checks">${card.earlierChecks()}</p>
  @endif
  @if(!card.facts().isEmpty())
    <p class="note" data-testid="since-sale">${card.facts()}</p>
  @endif
  @for(var note : page.notes())
    <p class="note" data-testid="note">${note}</p>
  @endfor
  @if(page.isPlaceAsked())
    @template.comparison(page, maps)
  @endif
  @if(page.state().equals("UNAVAILABLE"))
    <a class="button" href="${card.again()}" data-testid="again">${text.say("m.again")}</a>
  @endif
  @if(card.isWarning())
    <a class="button" href="${card.report()}" data-testid="report-now">${text.say("page.report")}</a>
  @endif
  @if(card.isOtherRegion())
    <a class="button plain" href="${card.reportOf("UNAUTHORISED_SELLER")}" data-testid="report-now">${text.say("page.report-shop")}</a>
  @endif
  @if(page.state().equals("MATCH") && page.isComparable())
    <a class="button" href="#compare">${text.say("page.compare")}</a>
  @endif
  @if(owning.claimable())
    <a class="button plain" href="${owning.link("claim")}" data-testid="claim">${text.say("owning.bought")}</a>
  @endif
</section>
