@import com.jitrace.app.geo.Regions
@import com.jitrace.app.web.publicpage.ConsumerPlaceChoices
@param com.jitrace.app.web.publicpage.ItemPage page
!{var language = page.text().language();}
!{var cities = page.placeWords().citiesOfCountyChoice();}
@if(!cities.isEmpty())
  <form method="get" action="${page.path()}" class="below" data-testid="counties">
    @template.kept(page)
    @for(var city : cities)
      <fieldset class="places"><legend>${Regions.shortName(city, language)}</legend>
@for(var one : ConsumerPlaceChoices.counties(city, language))<button name="division" value="${one.code()}">${one.name()}</button>@endfor
      </fieldset>
    @endfor
  </form>
@endif
