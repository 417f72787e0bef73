@param com.jitrace.app.web.publicpage.ItemPage page
@param boolean drawn
!{var text = page.text();}
!{var journey = page.journeySection().journey();}
!{var maps = page.journeySection().map();}
@if(!journey.isEmpty())
  <details open="${!maps.isEmpty()}" id="journey" data-testid="journey">
    <summary data-testid="journey-open">${text.say("page.journey")}</summary>
    @if(page.journeySection().isMappable() && maps.isEmpty())
      <p><a href="${page.link("map=1")}#journey" data-testid="show-map">${text.say(drawn ? "journey.map" : "journey.places")}</a></p>
    @endif
    @for(var map : maps)
      @if(drawn)
        <svg class="map" viewBox="${map.viewBox()}" role="img" aria-label="${text.say("journey.map.words")}" data-testid="map">
          <image href="/static/land.svg" width="1440" height="720" />
          <path d="${map.way()}" fill="none" stroke="currentColor" stroke-width="${map.stroke()}" />
          @for(var point : map.points())
            <circle cx="${point.x()}" cy="${point.y()}" r="${map.radius()}" />
            <text x="${point.x()}" y="${point.y()}" dx="${map.offset()}" font-size="${map.letters()}">${point.steps()}</text>
          @endfor
          @for(var marker : map.markers())
            <path class="${marker.kind()}" d="${map.shape(marker)}" stroke-width="${map.stroke()}" />
            <text x="${marker.x()}" y="${marker.y()}" dy="${map.labelOffset(marker)}" font-size="${map.letters()}">${marker.name()}</text>
          @endfor
        </svg>
      @endif
      <ul class="marks key" data-testid="legend">
        @for(var line : page.journeySection().legend())
          <li>@if(drawn)<span class="${line.kind()}" aria-hidden="true">${line.sign()}</span>@endif${line.words()}</li>
        @endfor
      </ul>
      @if(drawn)<p class="soft">${text.say("journey.map.words")}</p>@endif
    @endfor
    <ol class="journey">
      @for(var stop : journey)
        <li><strong>${stop.what()}</strong><br />${stop.when()}@if(!stop.where().isEmpty()) · ${stop.where()}@endif<br /><span
            class="soft">${stop.who()}@if(!stop.remark().isEmpty()) · ${stop.remark()}@endif</span></li>
      @endfor
    </ol>
  </details>
@endif
