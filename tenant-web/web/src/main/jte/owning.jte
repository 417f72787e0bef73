@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.template.TemplateContext parts
!{var text = page.text();}
!{var owning = page.owning();}
@if(!owning.key().isEmpty())
  <section class="card" id="owned" data-testid="owned">
    <h2>${text.say("owning.owned")}</h2>
    <p data-testid="which-item">${owning.numbers()}</p>
    @if(!page.state().equals("STOLEN"))
      <details>
        <summary>${text.say("owning.offered")}</summary>
        <p>${text.say("owning.offered.text")}</p>
        <p class="step">${text.say("owning.offered.message", page.title())}</p>
      </details>
    @endif
    @if(page.state().equals("STOLEN"))
      <p>${text.say("owning.found")}</p>
    @endif
    @if(owning.hasHiddenCode())
      <p><a href="${owning.claimLink()}" data-testid="bought-new">${text.say("owning.bought-new")}</a></p>
    @endif
    @for(var offer : page.productSection().ownersOffer())
      <p><a href="${page.sealSection().address()}" data-testid="to-voucher">${text.say(offer.collected() ? "voucher.again" : "voucher.get")}</a></p>
    @endfor
    <p><a href="${owning.link("item")}" data-testid="mine">${text.say("owning.mine")}</a></p>
  </section>
  !{var warnings = owning.warnings();}
  !{var colour = warnings.isEmpty() ? "green" : "red";}
  @if(page.state().equals("SOLD") || !warnings.isEmpty())
    <section class="verdict ${colour}" id="yours" hidden="hidden" data-key="${owning.key()}" data-testid="yours">
      <p class="label">@template.icon(colour)${text.say("verdict.YOURS.head")}</p>
      @for(var warning : warnings)
        <p class="advice">${warning.sentence()}</p>
        <a class="button" href="${owning.link(warning.screen())}" data-testid="yours-${warning.screen()}">${warning.button()}</a>
      @endfor
      @if(warnings.isEmpty())
        <p class="advice"><a href="${owning.link("item")}">${owning.certificate()}</a></p>
        @for(var offer : page.productSection().ownersOffer())
          <a class="button" href="${page.sealSection().address()}"
              data-testid="my-voucher">${text.say(offer.collected() ? "voucher.again" : "voucher.get")}</a>
        @endfor
        <p class="note">${text.say("owning.others")}</p>
      @endif
    </section>
    <script src="/static/yours.js" nonce="${parts.nonce()}" defer="defer"></script>
  @endif
@endif
