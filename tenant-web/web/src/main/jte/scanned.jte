@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.template.TemplateContext parts
!{var offers = page.productSection().offer();}
@if(page.sealSection().opens() || !offers.isEmpty())
  <section class="card" data-testid="scanned">
    <h2 dir="auto">${offers.isEmpty() ? page.title() : offers.getFirst().title(page.text())}</h2>
    @template.hidden(page = page, parts = parts, typed = false)
  </section>
@endif
