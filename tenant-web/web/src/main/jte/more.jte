@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.template.TemplateContext parts
!{var text = page.text();}
!{var card = page.card();}
!{var sellers = page.detailsSection().sellers();}
<section class="card actions">
  @if(page.isCapScanned() && page.sealSection().opens() && !card.usesHiddenCode())
    <details>
      <summary>${text.say("m.field.inner")}</summary>
      @template.hidden(page = page, parts = parts, typed = false)
    </details>
  @elseif(page.sealSection().invitesTyping() && !card.usesHiddenCode())
    <p><a href="${page.sealSection().address()}" data-testid="to-opened">${text.say("voucher.opened")}</a></p>
  @endif
  @if(page.owning().claimable() && !card.leadsTo("claim") && !card.usesHiddenCode())
    <p><a href="${card.claim().address()}" data-testid="claim">${card.claim().words()}</a></p>
  @endif
  @if(!page.passport().isEmpty())
    <p><a href="${page.passport()}" data-testid="to-passport">${text.say("packs.passport")}</a></p>
  @endif
  @if(!page.electronicLabel().isEmpty())
    <p><a href="${page.electronicLabel()}" data-testid="to-label">${text.say("packs.electronic-label")}</a></p>
  @endif
  @if(!sellers.isEmpty())
    <details data-testid="vendors">
      <summary>${text.say("page.vendors")}</summary>
      <ul>
        @for(var one : sellers)
          <li><bdi>@if(one.link().isEmpty())${one.name()}@else<a href="${one.link()}"
              rel="noopener nofollow">${one.name()}</a>@endif</bdi> · ${one.where()}</li>
        @endfor
      </ul>
      @if(page.detailsSection().isMoreShops())<p class="soft">${text.say("page.more-shops")}</p>@endif
    </details>
  @endif
  <details data-testid="why">
    <summary data-testid="why-open">${text.say("page.why")}</summary>
    @for(var ask : page.reasonsSection().asks())
      <div class="ask ${ask.worst()}">
        <h2>${ask.question()}</h2>
        <ul class="marks">
          @for(var line : ask.lines())
            <li><span aria-hidden="true">${line.sign()}</span><span class="hidden">${line.kind()} </span>${line.words()}</li>
          @endfor
        </ul>
      </div>
    @endfor
    <div data-testid="answer">@template.facts(page.proofSection().answer())</div>
  </details>
  @template.proof(page, parts)
  @if(page.isKnown())
    <details>
      <summary data-testid="share">${text.say("page.share")}</summary>
      <p>${text.say("page.share.why")}</p>
      <p><a href="${page.shared()}" data-testid="shared">${page.shared()}</a></p>
      <p><a href="${page.shareByMail()}">${text.say("page.share.mail")}</a></p>
    </details>
    @if(!page.domain().isEmpty() && !card.leadsTo("contact"))
      <p><a href="https://${page.domain()}/" rel="noopener noreferrer"
          data-testid="ask">${text.say("page.ask", page.brandName(), page.domain())}</a></p>
    @endif
  @endif
  @if(card.isOtherRegion() && !card.leadsTo("report-shop"))
    <p><a href="${card.reportShop().address()}" data-testid="report-shop">${card.reportShop().words()}</a></p>
  @endif
  @if(!card.leadsTo("report-now"))
    <p><a href="${card.report()}" data-testid="report-problem">${text.say("page.report")}</a></p>
  @endif
  @if(!card.leadsTo("another"))
    <p><a href="${card.another().address()}" data-testid="another">${card.another().words()}</a></p>
  @endif
</section>
