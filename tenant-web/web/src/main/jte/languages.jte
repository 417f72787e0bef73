@param com.jitrace.app.text.Texts text
@param java.util.function.UnaryOperator<String> address
<nav aria-label="${text.say("page.language")}">
  <details class="languages">
    <summary data-testid="languages">${com.jitrace.app.text.Languages.ownName(text.language())}</summary>
    <p>@for(var one : com.jitrace.app.text.Languages.options())<a href="${address.apply(one.tag())}" lang="${one.tag()}"
        data-testid="language-${one.tag()}">${one.name()}</a>@endfor</p>
  </details>
</nav>
