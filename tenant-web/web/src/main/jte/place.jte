@param com.jitrace.app.web.publicpage.ItemPage page
!{var text = page.text();}
!{var place = page.place();}
!{var provinces = place.provinces();}
!{var cities = place.cities();}
!{var candidates = place.candidates();}
<div class="below" id="place" hidden="${!place.isOpen()}">
  <p id="unlocated" class="step look" tabindex="-1" hidden="hidden" data-testid="unlocated">${text.say("locate.failed")}</p>
  @if(!candidates.isEmpty())
    <p class="look">${text.say("place.candidates")}</p>
    <ul class="links" data-testid="candidates">
      @for(var one : candidates)
        <li><a href="${one.link()}">${one.name()}</a></li>
      @endfor
    </ul>
  @endif
  @if(place.isNothingFound())
    <p class="look" data-testid="place-nothing">${text.say("place.not-found", place.typed())}</p>
  @endif
  <form method="get" action="${page.path()}#place" class="offer">
    <label for="city">${text.say("place.label")}</label>
    @template.kept(page)
    <input id="city" name="city" type="text" required="required" maxlength="80" autocomplete="address-level2" value="${place.typed()}"
        data-testid="city" />
    <button type="submit" data-testid="city-go">${text.say("place.offer.go")}</button>
  </form>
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
  @elseif(!provinces.isEmpty())
    <form method="get" action="${page.path()}#place">
      @template.kept(page)
      <fieldset class="places" data-testid="provinces"><legend>${text.say("place.region", place.countryName())}</legend>
@for(var one : provinces)<button name="province" value="${one.code()}">${one.name()}</button>@endfor
      </fieldset>
    </form>
    <p class="ways"><a href="${place.wholeLink()}">${text.say("place.whole-country", place.countryName())}</a><a
        href="${place.countriesLink()}" data-testid="place-list">${text.say("place.other-country")}</a></p>
  @elseif(!cities.isEmpty())
    <form method="get" action="${page.path()}">
      @template.kept(page)
      <fieldset class="places" data-testid="cities"><legend>${text.say("place.city", place.provinceName())}</legend>
@for(var one : cities)<button name="division" value="${one.code()}">${one.name()}</button>@endfor
      </fieldset>
    </form>
    <p class="ways"><a href="${place.wholeLink()}">${text.say("place.whole-region", place.provinceName())}</a><a
        href="${place.provincesLink()}" data-testid="place-list">${text.say("place.other-region")}</a></p>
  @else
    <p><a href="${place.provincesLink()}" data-testid="place-list">${text.say("place.list")}</a></p>
  @endif
</div>
