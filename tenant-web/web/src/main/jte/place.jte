@param com.jitrace.app.web.publicpage.ItemPage page
!{var text = page.text();}
!{var place = page.place();}
!{var regions = place.regions();}
!{var candidates = place.candidates();}
<details open="${place.isOpen()}" id="place">
  <summary data-testid="check-place">${text.say("place.title")}</summary>
  @if(!place.chosen().isEmpty())
    <p data-testid="chosen">${text.say("place.chosen", place.chosen())}</p>
  @endif
  <p class="soft" id="own-place">${text.say("place.why")}</p>
  @if(!candidates.isEmpty())
    <p class="look">${text.say("place.candidates")}</p>
    <ul class="links" data-testid="candidates">
      @for(var one : candidates)
        <li><a href="${one.link()}">${one.name()}</a></li>
      @endfor
    </ul>
  @endif
  @if(place.isNothingFound())
    <p class="look" data-testid="place-nothing">${text.say("place.nothing", place.typed())}</p>
  @endif
  @if(place.isByCountry())
    <form method="get" action="${page.path()}#place">
      <label for="country">${text.say("place.country")}</label>
      @template.kept(page)
      <select id="country" name="country" required="required" data-testid="country">
        @for(var one : place.countries())
          <option value="${one.code()}">${one.name()}</option>
        @endfor
      </select>
      <button type="submit" data-testid="country-go">${text.say("place.next")}</button>
    </form>
  @endif
  @if(!regions.isEmpty())
    <form method="get" action="${page.path()}">
      <label for="region">${text.say("place.region", place.countryName())}</label>
      @template.kept(page)
      <select id="region" name="region" required="required" data-testid="region">
        <option value="${place.country()}">${text.say("place.whole-country", place.countryName())}</option>
        @for(var one : regions)
          <option value="${one.code()}">${one.name()}</option>
        @endfor
      </select>
      <button type="submit" data-testid="region-go">${text.say("place.go")}</button>
    </form>
  @endif
  <form method="get" action="${page.path()}#place">
    <label for="city">${text.say("place.label")}</label>
    @template.kept(page)
    <input id="city" name="city" type="text" required="required" maxlength="80" autocomplete="address-level2" value="${place.typed()}"
        data-testid="city" />
    <button type="submit" data-testid="city-go">${text.say("place.go")}</button>
  </form>
  @if(place.isLocating())
    <div class="step" data-testid="locating">
      <p>${text.say("locate.why")}</p>
      <p class="choice"><button type="button" id="locate" hidden="hidden" data-link="${place.regionLink()}"
          data-lang="${text.language().tag()}" data-wait="${text.say("locate.wait")}" data-refused="${text.say("locate.refused")}"
          data-nowhere="${text.say("locate.nowhere")}" data-found="${text.say("locate.found")}"
          data-testid="locate">${text.say("locate.go")}</button></p>
      <noscript><p>${text.say("locate.noscript")}</p></noscript>
      <p id="located" role="status" class="look"></p>
      <ul id="located-links" class="links" data-testid="located"></ul>
    </div>
  @else
    <p><a href="${place.locateLink()}" data-testid="use-location">${text.say("locate.go")}</a></p>
  @endif
  <p><a href="${place.listLink()}" data-testid="place-list">${text.say("place.list")}</a></p>
</details>
