@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.template.TemplateContext parts
!{var text = page.text();}
!{var card = page.card();}
!{var rows = card.rows();}
<section class="answer" data-testid="verdict" data-state="${page.state()}" data-colour="${card.colour()}" aria-labelledby="headline">
  <div class="verdict ${card.colour()}">
    <h1 id="headline" data-testid="headline">@template.icon(card.symbol())<span>${card.headline()}</span></h1>
    @for(var reason : page.packReasons())
      @if(reason.stops())
        <p class="reason red" data-testid="pack-reason">${reason.in(text)}</p>
      @endif
    @endfor
    <p class="advice" data-testid="advice">${card.advice()}</p>
    @for(var reason : page.packReasons())
      @if(!reason.stops())
        <p class="${reason.isNote() ? "note" : "reason amber"}" data-testid="pack-reason">${reason.in(text)}</p>
      @endif
    @endfor
    @if(rows.isEmpty() && !card.sale().isEmpty())
      <p class="note" data-testid="since-sale">${card.sale()}</p>
    @endif
    @for(var note : page.notes())
      <p class="note" data-testid="note">${note}</p>
    @endfor
  </div>
  @if(rows.isPresent())
    @template.rows(page, rows.get())
  @endif
  <div class="below">
    @if(card.usesHiddenCode())
      @template.hidden(page = page, parts = parts, typed = false)
    @else
      !{var button = card.button();}
      <a class="button" href="${button.address()}" rel="noopener" data-testid="${button.id()}">${button.words()}</a>
    @endif
  </div>
</section>
