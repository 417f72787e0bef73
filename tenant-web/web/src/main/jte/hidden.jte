@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.template.TemplateContext parts
@param boolean typed
@param String inner = ""
!{var text = page.text();}
!{var seal = page.sealSection();}
!{var offers = page.productSection().offerForHiddenCode();}
!{var asksPlace = seal.opens() && !page.place().isGiven();}
<form method="post" action="${seal.address()}" id="hidden-code" data-country="${page.place().likelyCountry()}"
    data-wait="${text.say("locate.waiting")}">
  @if(typed)
    <label for="inner">${text.say("m.field.inner")}</label>
    <p class="hint" id="hint">${text.say("voucher.how")} ${text.say("m.field.inner.hint")}</p>
    <input id="inner" name="inner" type="text" dir="ltr" required="required" maxlength="100" autocomplete="off" value="${inner}"
        autocapitalize="characters" spellcheck="false" aria-describedby="hint" data-testid="inner" />
  @endif
  @if(asksPlace)
    <div id="opened-in">
      <label for="opened-city">${text.say("voucher.opened.city")}</label>
      <input id="opened-city" name="city" type="text" maxlength="80" autocomplete="address-level2" value="${page.place().typed()}"
          data-testid="opened-city" />
    </div>
  @endif
  @if(seal.opens() && !asksPlace)
    <p data-testid="opened-place">${text.say("voucher.opened.place", seal.place())}</p>
    <details>
      <summary data-testid="other-city">${text.say("voucher.opened.other")}</summary>
      <label for="opened-city">${text.say("place.label")}</label>
      <input id="opened-city" name="city" type="text" maxlength="80" autocomplete="address-level2" data-testid="opened-city" />
    </details>
  @endif
  @if(seal.opens())
    <button class="button" aria-live="polite"
        data-testid="use-hidden">${text.say(offers.isEmpty() ? "voucher.opened" : "voucher.opened.get")}</button>
    <p class="soft">${text.say("voucher.opened.how")}</p>
  @else
    <button class="button" data-testid="use-hidden">${text.say(offers.getFirst().collected() ? "voucher.again" : "voucher.get")}</button>
  @endif
</form>
@if(asksPlace)
  <script type="module" src="/static/opened.js?v=${parts.hash("opened.js").substring(0, 8)}" nonce="${parts.nonce()}"></script>
@endif
