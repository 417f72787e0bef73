@param com.jitrace.app.web.publicpage.JourneySection section
!{var text = section.text();}
!{var journey = section.journey();}
@if(!journey.isEmpty())
  <section class="card" id="journey" data-testid="journey">
    <h2>${text.say("page.journey")}</h2>
    @for(var map : section.map())
      <%-- the lists below say the same in words --%>
      <svg class="map" viewBox="${map.viewBox()}" aria-hidden="true" data-testid="map">
        <image href="/static/land.svg" width="1440" height="720" />
        <path d="${map.way()}" fill="none" stroke="currentColor" stroke-width="${map.stroke()}" />
        @for(var point : map.points())
          <circle cx="${point.x()}" cy="${point.y()}" r="${map.radius()}" />
        @endfor
        @for(var marker : map.markers())
          <path class="${marker.kind()}" d="${map.shape(marker)}" stroke-width="${map.stroke()}" />
          <text x="${marker.x()}" y="${marker.y()}" dy="${map.labelOffset(marker)}" font-size="${map.letters()}">${map.label(marker)}</text>
        @endfor
      </svg>
    @endfor
    <ol class="journey">
      @for(var stop : journey)
        <li><strong>${stop.what()}</strong>@if(!stop.where().isEmpty()) · ${stop.where()}@endif
          <small><bdi>${stop.who()}</bdi> · ${stop.when()}@if(!stop.remark().isEmpty()) · ${stop.remark()}@endif</small></li>
      @endfor
    </ol>
    <ul class="marks key" data-testid="legend">
      @for(var line : section.legend())
        <li>@if(section.drawn())<span class="${line.kind()}"
            aria-hidden="true">${line.sign()}</span>@endif${line.words()}</li>
      @endfor
    </ul>
  </section>
@endif
