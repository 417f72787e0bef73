@param com.jitrace.app.text.Texts text
@param com.jitrace.app.web.template.LegalLinks legal
@param com.jitrace.app.web.template.TemplateContext parts
<footer>
  <p>${text.say("page.footer")}</p>
  @for(var link : legal.in(text))
    <a href="${link.address()}" data-testid="legal-${link.id()}">${link.label()}</a>
  @endfor
  @template.filings(parts)
</footer>
