@param com.jitrace.app.web.publicpage.ItemPage page
!{var text = page.text();}
@if(!page.itemFacts().isEmpty())
  <section class="card" id="item-facts" data-testid="item-facts">
    <h2>${text.say("page.item-facts")}</h2>
    <dl>
      @for(var fact : page.itemFacts())
        <div data-testid="fact-${fact.name()}"><dt dir="auto">${fact.label(text)}</dt><dd>@if(fact.file().isPresent())<a
            href="${fact.file().get().address()}" aria-label="${fact.label(text)}, ${fact.text(text)}"><bdi>${fact.text(text)}</bdi></a>@else<bdi>${fact.text(text)}</bdi>@endif</dd></div>
      @endfor
    </dl>
  </section>
@endif
