@param com.jitrace.app.web.publicpage.ItemPage page
@param boolean maps
!{var text = page.text();}
!{var place = page.place();}
!{var words = page.placeWords();}
<div class="note" data-testid="comparison">
  @if(place.isGiven())
    @for(var sentence : words.ofItem())
      <p>${sentence}</p>
    @endfor
    <p class="look" data-testid="chosen">${words.ofConsumer()}</p>
    @if(words.remark().isPresent())
      <p data-testid="place-remark">${words.remark().get()}</p>
    @endif
  @else
    <p>${text.say("locate.private")} <a href="#own-place">${text.say("place.offer.why")}</a></p>
    <a class="button${page.card().isWarning() ? " plain" : ""}" id="locate" href="${place.chooseLink()}" aria-live="polite"
        data-country="${place.likelyCountry()}" data-link="${place.nearLink()}" data-wait="${text.say("locate.waiting")}"
        data-testid="locate">${text.say("locate.compare")}</a>
  @endif
  <p class="ways"><a href="${place.chooseLink()}"
      data-testid="choose-city">${text.say(place.isGiven() ? "place.correct" : "place.choose")}</a>@if(page.journeySection().isMappable())<a
      href="${page.link("map=1")}#journey" data-testid="to-map">${text.say(maps ? "journey.way" : "journey.places")}</a>@endif</p>
</div>
