@param com.jitrace.app.web.publicpage.ItemPage page
@for(var words : page.productSection().words())
  <div data-testid="brand-words" lang="${words.language()}">
    @if(!words.text().greeting().isEmpty())<p dir="auto">${words.text().greeting()}</p>@endif
    @if(!words.text().care().isEmpty())<p dir="auto">${words.text().care()}</p>@endif
    @if(!words.text().link().isEmpty())
      <p><a href="${words.text().link()}" rel="noopener nofollow" data-testid="brand-care"
          lang="${page.text().language().tag()}">${page.text().say("page.care", page.brandName())}</a></p>
    @endif
  </div>
@endfor
