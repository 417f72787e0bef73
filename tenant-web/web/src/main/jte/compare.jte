@param com.jitrace.app.web.publicpage.ItemPage page
!{var text = page.text();}
!{var comparing = page.comparing();}
@if(comparing.step() > 0)
  <div class="step" data-testid="compare-step">
    <p class="soft">${text.say("compare.step", comparing.step(), comparing.total())}</p>
    @for(var one : comparing.picture())
      <p class="pictures"><a href="${one.address()}"><img src="${one.address()}" alt="${one.words()}" /></a></p>
    @endfor
    <p class="look">${comparing.words()}</p>
    <p>${text.say("compare.question")}</p>
    <p class="choice"><a class="button" href="${comparing.same()}" data-testid="compare-same">${text.say("compare.same")}</a><a
        class="button plain" href="${comparing.differs()}" data-testid="compare-differs">${text.say("compare.differs")}</a></p>
    <p><a href="${comparing.back()}">${text.say("compare.back")}</a></p>
  </div>
@endif
@if(!comparing.outcome().isEmpty())
  <div class="step${comparing.outcome().equals("differs") ? " amber" : ""}" data-testid="compare-end">
    <p class="look">${text.say("compare.end.".concat(comparing.outcome()))}</p>
    <p>${text.say("compare.end.".concat(comparing.outcome()).concat(".text"), comparing.total())}</p>
    @if(comparing.outcome().equals("differs"))
      <p><a class="button" href="${page.card().reportOf("DIFFERS")}" data-testid="report-difference">${text.say("compare.report")}</a></p>
    @endif
    <p><a href="${comparing.start()}">${text.say("compare.again")}</a></p>
  </div>
@endif
@if(comparing.step() == 0)
  @if(!page.itemPictures().isEmpty())
    <p>${text.say("compare.item-picture")}</p>
    <p class="pictures">@for(var one : page.itemPictures())<a href="${one.address()}"><img src="${one.address()}"
        alt="${one.words()}" loading="lazy" data-testid="item-picture" /></a>@endfor</p>
  @endif
  @if(!page.signs().isEmpty())
    <h3>${text.say("page.signs")}</h3>
    <ul class="numbered" lang="${page.productSection().language()}"
        data-testid="signs">@for(var sign : page.signs())<li><bdi>${sign}</bdi></li>@endfor</ul>
  @endif
@endif
