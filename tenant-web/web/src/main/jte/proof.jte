@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.template.TemplateContext parts
!{var text = page.text();}
<details id="check" data-genesis="${parts.genesis()}" data-verifier="${parts.integrity("verifier.js")}"
    data-proved="${parts.integrity("proved.js")}" data-facts="${page.itemFacts().isEmpty() ? null : parts.integrity("facts.js")}"
    data-noble="${parts.integrity("noble-ed25519.js")}" data-failed="${text.say("check.all.failed")}" data-testid="check">
  <summary data-testid="check-open">${text.say("page.proof")}</summary>
  <p>${page.proofSection().proofSentence(parts.isChainClosed())}</p>
  <p data-testid="who-signs">${parts.hasOneValidator() ? text.say("trust.alone") : ""}
    <a href="/trust/?lang=${text.language().tag()}" data-testid="to-trust">${text.say("trust.title")}</a></p>
  <p>${text.say("check.how")}</p>
  <noscript><p>${text.say("check.noscript")}</p></noscript>
  <p id="check-result" role="status" data-testid="check-result"></p>
  <p><button type="button" id="check-again" hidden="hidden" data-testid="check-again">${text.say("m.again")}</button></p>
  <div id="check-proved" class="step" hidden="hidden" data-testid="check-proved"></div>
  <ul class="marks" id="check-steps" data-testid="check-steps"></ul>
  <p>${text.say("check.limits")}</p>
  <dl>
    <div><dt>${text.say("check.genesis")}</dt><dd><code data-testid="genesis">${parts.genesis()}</code></dd></div>
    <div>
      <dt>${text.say("check.file")}</dt>
      <dd><a href="/static/verifier.js" download="jitrace-verifier.mjs" data-testid="verifier">jitrace-verifier.mjs</a></dd>
    </div>
    <div><dt>SHA-256</dt><dd><code data-testid="verifier-hash">${parts.hash("verifier.js")}</code></dd></div>
  </dl>
  @template.facts(page.proofSection().proof())
  <p><a href="${page.path()}?format=json" data-testid="json">${text.say("proof.json")}</a></p>
</details>
<script src="/static/proof.js" integrity="${parts.integrity("proof.js")}" nonce="${parts.nonce()}" defer="defer"></script>
