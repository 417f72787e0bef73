@param com.jitrace.app.web.publicpage.ItemPage page
@param com.jitrace.app.web.template.TemplateContext parts
!{var text = page.text();}
!{var files = page.files();}
@if(!files.isEmpty())
  <section class="card" id="files" data-ask="${text.say("check.file.ask")}" data-failed="${text.say("check.file.failed")}"
      data-testid="files">
    <h2>${text.say("page.files")}</h2>
    <p class="soft">${text.say("page.files.words")}</p>
    <ul class="links">
      @for(var one : files)
        <li data-sha256="${one.sha256()}"><a id="file-${files.indexOf(one)}" href="${one.address()}" lang="${one.language()}"
            hreflang="${one.language()}" data-testid="file">${one.title()}</a><span class="soft">${one.what()}</span></li>
      @endfor
    </ul>
  </section>
  <script src="/static/files.js" integrity="${parts.integrity("files.js")}" nonce="${parts.nonce()}" defer="defer"></script>
@endif
