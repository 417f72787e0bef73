@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.publicpage.VerdictRows rows
!{var text = page.text();}
!{var place = page.place();}
!{var placeWords = page.placeWords();}
<div class="row">
  @template.row(text = text, name = "status", row = rows.status(), more = @`<span
      data-testid="earlier-checks">${rows.checks()}</span>${text.betweenSentences()}<span
      data-testid="since-sale">${page.card().sale()}</span>`)
</div>
<div class="row">
  @template.row(text = text, name = "place", row = rows.place(), more = @`@if(page.isPlaceAsked() && place.isGiven())<span
      data-testid="chosen">${placeWords.ofConsumer()}</span>@if(placeWords.remark().isPresent())${text.betweenSentences()}<span
      data-testid="place-remark">${placeWords.remark().get()}</span>@endif@endif`)
  @if(page.isPlaceAsked() && place.isGiven())
    <a href="${place.chooseLink()}" data-testid="choose-city">${text.say("place.correct")}</a>
  @elseif(page.isPlaceAsked())
    <a class="small" id="locate" href="${place.chooseLink()}" aria-live="polite" data-country="${place.likelyCountry()}"
        data-link="${place.nearLink()}" data-wait="${text.say("locate.waiting")}" data-testid="locate">${text.say("locate.use")}</a>
  @endif
</div>
@if(page.isPlaceAsked())
  <p class="below soft" id="own-place" hidden="${!place.isOpen()}" data-testid="own-place">${text.say("place.why")}</p>
  @template.counties(page)
  @template.place(page)
@endif
@if(page.isComparable())
  <a class="row" href="${page.comparing().start()}" data-testid="compare-start">@template.row(text, "appearance", rows.appearance())</a>
@else
  <div class="row">@template.row(text, "appearance", rows.appearance())</div>
@endif
